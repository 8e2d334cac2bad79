# Overrides docker/compose.yaml where images cannot be pulled. Grafana has no stand-in.
services:
  prometheus:
    image: kmirrord-stand-in-prometheus
  kafka:
    image: kmirrord-stand-in-haproxy
  grafana:
    profiles: [unavailable]
