# The alerts of `naru monitor --alert`, for those who would rather have Prometheus send them.
groups:
  - name: kafka-consumer-lag
    rules:
      - alert: KafkaClusterSilent
        expr: naru_up == 0 or absent(naru_up)
        for: 2m
        annotations:
          summary: "No lag is known: Kafka or its monitor does not answer"
      - alert: KafkaRecordsLost
        expr: increase(naru_group_lost_records_total[15m]) > 0
        annotations:
          summary: "Records were deleted before {{ $labels.group }} read them"
      # The monitor applies each group's limit (5 minutes, or --alert-after), so these rules need no `for`.
      # One fires per group at a time. A backfill or a periodic job needs --alert-after PATTERN=TIME.
      # Keep the monitor's history file across restarts: it records how long records have waited.
      - alert: KafkaGroupDown
        expr: naru_group_outage{health="down"} == 1
        annotations:
          summary: "{{ $labels.group }} has unconsumed records in partitions without a member"
      - alert: KafkaGroupStalled
        expr: naru_group_outage{health="stalled"} == 1
        annotations:
          summary: "{{ $labels.group }} is active, but its offsets do not advance"
      - alert: KafkaGroupBehind
        expr: naru_group_outage{health=~"behind|losing"} == 1
        annotations:
          summary: "{{ $labels.group }} is {{ $labels.health }}"
      - alert: KafkaGroupCannotConsume
        expr: naru_group_outage{health="unknown"} == 1
        annotations:
          summary: "{{ $labels.group }} needs an unavailable broker, or restarts without a commit"
