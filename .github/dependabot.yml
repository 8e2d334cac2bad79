version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
        exclude-patterns: ["org.apache.kafka:*"]
    ignore:
      # A new Kafka line needs an adapter of its own; see CONTRIBUTING.md.
      - dependency-name: "org.apache.kafka:*"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      # The bridge compiles against the version that brokers ship.
      - dependency-name: "org.slf4j:*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]
