mirrors:
  west:
    source: west
    topics:
      - orders.*
      - users
    exclude:
      - orders.tmp
    settings:
      on.gap: fail
  north:
    source: north
    topics:
      - north.bills
    settings:
      consistent.failover: "true"
      topic.prefix: north.
