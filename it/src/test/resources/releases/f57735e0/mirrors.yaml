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
