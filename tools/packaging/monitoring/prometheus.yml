# A Prometheus configuration for Sluice. List every node, since each reports only the events that it leads.
# The rules and the dashboard expect the job name sluice.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml

scrape_configs:
  - job_name: sluice
    static_configs:
      - targets: ["127.0.0.1:8080"]
    # With hundreds of events, leave out the series of idle ones. The rules need none of them.
    #params: {events: [active]}
    # Revenue and money owed need a key of role viewer, and HTTPS unless Prometheus runs on the node's machine.
    #scheme: https
    #authorization: {credentials_file: /etc/prometheus/sluice.key}
