mirrors:
  west:
    source: west
    topics:
      - orders.*
      - users
    exclude:
      - orders.tmp
    settings:
      check.dismissed: quotas
      failover.offset.gap: "1000000"
      fetch.interval.ms: "250"
      on.gap: fail
      unmarked.topics: users
    rpo:
      - topics: orders.*
        max: 60s
        release-after: 600s
      - topics: orders-test
        max: none
  north:
    source: north
    topics:
      - north.bills
    settings:
      consistent.failover: "true"
      topic.prefix: north.
