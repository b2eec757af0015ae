version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      # The client must not be newer than the lab's server, and the lab's plugin needs the server's Lucene.
      elasticsearch:
        patterns: ["co.elastic.clients:*", "org.elasticsearch*", "org.apache.lucene:*"]
      libraries:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      - dependency-name: "org.junit*"
        update-types: ["version-update:semver-major"]
      # Kafka's broker determines the version of Scala.
      - dependency-name: "org.scala-lang:*"
  - package-ecosystem: docker
    directory: /deploy
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
