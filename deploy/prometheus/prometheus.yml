global: {scrape_interval: 5s, evaluation_interval: 5s}
rule_files: [evenkeel-alerts.yml]
scrape_configs:
  - job_name: evenkeel-run
    static_configs: [{targets: ["run:9464"]}]
  - job_name: evenkeel-writer
    static_configs: [{targets: ["writer:9466"]}]
  - job_name: evenkeel-agent
    static_configs:
      - {targets: ["agent-a:9465"], labels: {vantage: zone-a}}
      - {targets: ["agent-b:9465"], labels: {vantage: zone-b}}
      - {targets: ["agent-c:9465"], labels: {vantage: zone-c}}
