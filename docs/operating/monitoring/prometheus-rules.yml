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
      - alert: KafkaGroupDown
        # Only a group that was ok for most of an hour: a nightly job is down all day.
        expr: >-
          naru_group_health{health="down"} == 1 and ignoring (health)
          max_over_time(avg_over_time(naru_group_health{health="ok"}[1h])[3d:10m]) > 0.8
        for: 5m
        annotations:
          summary: "{{ $labels.group }} has no members, and records wait"
      - alert: KafkaGroupStalled
        expr: naru_group_health{health="stalled"} == 1
        for: 5m
        annotations:
          summary: "{{ $labels.group }} has members, but its offsets do not move"
      - alert: KafkaGroupBehind
        expr: naru_group_health{health=~"behind|losing"} == 1
        for: 10m
        annotations:
          summary: "{{ $labels.group }} is {{ $labels.health }}"
