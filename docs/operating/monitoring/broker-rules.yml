# Scrape the brokers and controllers of each cluster in one job whose name starts with "naru".
# Where no controller is scraped, the rules use the naru_cluster_ metrics of the brokers.
groups:
  - name: naru-brokers
    rules:
      - alert: NaruNodeDown
        expr: up{job=~"naru.*"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not respond to scrapes."
      - alert: NaruNodeNotReady
        expr: naru_ready == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not ready. /readyz returns the reason."
      - alert: NaruNoActiveController
        expr: (sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) or max by (job) (naru_cluster_active_controllers) or 0 * count by (job) (naru_ready)) != 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} active controllers."
      - alert: NaruControllerUnreachable
        expr: naru_controller_heartbeat_age_seconds > 9
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No controller has accepted a heartbeat from {{ $labels.instance }} for {{ $value | humanizeDuration }}."
      - alert: NaruVoterOutOfSync
        expr: max by (job, voter) (naru_quorum_voter_in_sync) == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Voter {{ $labels.voter }} is offline or lagging. Start its node, or remove the voter if the node was decommissioned."
      - alert: NaruQuorumAtRisk
        expr: max by (job) ((sum without (voter) (naru_quorum_voter_in_sync) < naru_quorum_voters) <= naru_quorum_voters / 2 + 1)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Only {{ $value }} voters are in sync. One more failure or restart stops the metadata quorum."
      - alert: NaruControllerRestarted
        expr: increase(naru_controller_restarts_total{reason!="certificate"}[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} restarted its controller ({{ $labels.reason }}). See naru-controller.log."
      - alert: NaruCertificateExpiring
        expr: (naru_certificate_expiry_timestamp_seconds - time() > 0) < 14 * 86400
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The certificate that {{ $labels.process }} uses for {{ $labels.listener }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
      - alert: NaruCertificateExpired
        expr: naru_certificate_expiry_timestamp_seconds <= time()
        labels: { severity: critical }
        annotations:
          summary: "The certificate that {{ $labels.process }} uses for {{ $labels.listener }} on {{ $labels.instance }} has expired. New connections fail."
      - alert: NaruBrokerFenced
        expr: (max by (job) (kafka_controller_kafkacontroller_fencedbrokercount) or max by (job) (naru_cluster_fenced_brokers)) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} registered brokers are fenced."
      - alert: NaruOfflinePartitions
        expr: (max by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) or max by (job) (naru_cluster_offline_partitions)) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $value }} partitions have no leader."
      - alert: NaruUnderReplicatedPartitions
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} under-replicated partitions."
      - alert: NaruUnderMinIsr
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} rejects acks=all writes to {{ $value }} partitions."
      - alert: NaruOfflineReplicas
        expr: kafka_server_replicamanager_offlinereplicacount > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} damaged or unwritable replicas."
      - alert: NaruUncleanLeaderElection
        expr: (max by (job) (increase(kafka_controller_controllerstats_uncleanleaderelections_total[10m])) or max by (job) (increase(naru_cluster_unclean_leader_elections_total[10m]))) > 0
        labels: { severity: critical }
        annotations:
          summary: "An unclean leader election may have lost acknowledged records."
      - alert: NaruDiskSpaceLow
        expr: (naru_disk_free_bytes - naru_disk_reserve_bytes or naru_disk_free_bytes) / naru_disk_size_bytes < 0.15
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left before it rejects writes."
      - alert: NaruDiskUnwritable
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.instance }} is full or stalled."
      - alert: NaruDiskSyncSlow
        expr: naru_disk_sync_seconds{quantile="0.99"} > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Syncs on {{ $labels.instance }} take {{ $value | humanizeDuration }}."
      - alert: NaruEventLoopBusy
        expr: kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent < 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is close to the capacity of one CPU core."
      - alert: NaruHangingTransaction
        expr: kafka_server_replicamanager_partitionswithlatetransactionscount > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has a hanging transaction. Run 'naru transaction find-hanging'."
      - alert: NaruShareRecordsArchived
        expr: increase(naru_share_delivery_limit_archived_records_total[15m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} archived unprocessed records of a share group. Its log lists the offsets."
      - alert: NaruCompactionFailed
        expr: kafka_log_logcleanermanager_uncleanable_partitions_count > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} cannot compact {{ $value }} logs."
