mirrors:
  west:
    source: west
    topics:
      - orders.*
      - users
    exclude:
      - orders.tmp
    settings:
      failover.offset.gap: "1000000"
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
