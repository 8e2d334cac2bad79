# SPDX-License-Identifier: Apache-2.0
# Run by AlertRulesTest with promtool test rules. Each alert stays quiet at first, and then fires alone.
rule_files: [../../../prometheus/kmirrord.rules.yml]
evaluation_interval: 1m
tests:
  - name: a mirror that works, and one that was failed over, are quiet
    interval: 1m
    input_series:
      - &scraped
        series: 'up{job="kmirrord",instance="e1:9464"}'
        values: '1x300'
      - series: 'kmirrord_build_info{instance="e1:9464",version="1"}'
        values: '1x300'
      - series: 'kmirrord_bridge_connected{instance="e1:9464"}'
        values: '1x300'
      - series: 'kmirrord_bridge_linked{instance="e1:9464"}'
        values: '1x300'
      - series: 'kmirrord_state_topic_healthy{instance="e1:9464"}'
        values: '1x300'
      - series: 'kmirrord_snapshot_age_seconds{instance="e1:9464"}'
        values: '0.5x300'
      - series: 'node_filesystem_avail_bytes{instance="e1:9100",fstype="ext4",mountpoint="/var/lib/kafka"}'
        values: '1e12-1e8x300'
      - series: 'node_filesystem_size_bytes{instance="e1:9100",fstype="ext4",mountpoint="/var/lib/kafka"}'
        values: '2e12x300'
      - series: 'kmirrord_partitions{mirror="west",state="MIRRORING",instance="e1:9464"}'
        values: '6x300'
      - series: 'kmirrord_partitions{mirror="west",state="FAILED",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_partitions{mirror="west",state="STOPPING",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_partitions_expected{mirror="west",instance="e1:9464"}'
        values: '6x300'
      - series: 'kmirrord_partitions_unowned{mirror="west",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_mirror_lag_max_seconds{mirror="west",instance="e1:9464"}'
        values: '0 3 1x300'
      - series: 'kmirrord_mirror_lag_unknown_partitions{mirror="west",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_source_away_seconds{mirror="west",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_copy_differences{mirror="west",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_group_sync_age_seconds{mirror="west",instance="e1:9464"}'
        values: '9x300'
      - series: 'kmirrord_not_synced{mirror="west",reason="GROUP_ACTIVE",instance="e1:9464"}'
        values: '4x300'
      - series: 'kmirrord_partitions{mirror="north",state="STOPPED",instance="e1:9464"}'
        values: '6x300'
      - series: 'kmirrord_partitions{mirror="north",state="FAILED",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_partitions{mirror="north",state="STOPPING",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_partitions_expected{mirror="north",instance="e1:9464"}'
        values: '6x300'
      - series: 'kmirrord_partitions_unowned{mirror="north",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_mirror_lag_max_seconds{mirror="north",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_mirror_lag_unknown_partitions{mirror="north",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_source_away_seconds{mirror="north",instance="e1:9464"}'
        values: '0x300'
      - series: 'kmirrord_group_sync_age_seconds{mirror="north",instance="e1:9464"}'
        values: '9x300'
      - series: 'kmirrord_not_synced{mirror="north",reason="GROUP_ACTIVE",instance="e1:9464"}'
        values: '4x300'
      - series: 'kmirrord_gap_offsets_total{mirror="west",instance="e1:9464"}'
        values: '50x300'
      - series: 'kmirrord_certificate_expiry_timestamp_seconds{used_for="destination",instance="e1:9464"}'
        values: '1e9x300'
    promql_expr_test:
      - eval_time: 30m
        expr: ALERTS
      - eval_time: 4h
        expr: ALERTS

  - name: KmirrordBehind
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_mirror_lag_max_seconds{mirror="west",instance="e1:9464"}'
        values: '300x5 301x10'
      - series: 'kmirrord_partition_lag_seconds{topic="orders",partition="3",mirror="west",instance="e1:9464"}'
        values: '300x5 301x10'
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordBehind",alertstate="firing",mirror="west",severity="critical"}'
            value: 1
    alert_rule_test:
      - eval_time: 6m
        alertname: KmirrordBehind
        exp_alerts:
          - exp_labels: {severity: critical, mirror: west}
            exp_annotations:
              summary: "Mirror west is 5m 1s behind its source: a failover now could lose writes of that period. Largest lag: orders-3"
              runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordbehind

  - name: KmirrordSourceAway
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="SOURCE_UNREACHABLE",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x5'
    promql_expr_test:
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordSourceAway",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordSwitchoverUnfinished
    interval: 30s
    input_series:
      - *scraped
      # A switchover that completes is seen by one scrape at most. The commit of an interrupted one changes the reason.
      - series: 'kmirrord_findings{code="SWITCHOVER_UNFINISHED",reason="SWITCHOVER_PENDING",mirror="west",instance="e1:9464"}'
        values: '_ _ 2 stale _ _ 2 stale'
      - series: 'kmirrord_findings{code="SWITCHOVER_UNFINISHED",reason="SWITCHOVER_COMMITTED",mirror="west",instance="e1:9464"}'
        values: '_x7 2x10'
    promql_expr_test:
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 4m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordSwitchoverUnfinished",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordFormerSource
    interval: 30s
    input_series:
      - *scraped
      # A failover whose verdict is decided within seconds is seen by one scrape at most.
      - series: 'kmirrord_findings{code="FORMER_SOURCE",reason="OPEN_AFTER_FAILOVER",mirror="west",instance="e1:9464"}'
        values: '_ _ 2 stale'
      - series: 'kmirrord_findings{code="FORMER_SOURCE",reason="CLOSED_BY_FAILOVER",mirror="west",instance="e1:9464"}'
        values: '_x6 2x10'
    promql_expr_test:
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordFormerSource",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordRpoAtRisk
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="RPO_AT_RISK",reason="ON_SOURCE",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x10'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordRpoAtRisk",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordRpoExceeded
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="RPO_EXCEEDED",reason="ON_SOURCE",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x10'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordRpoExceeded",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordRpoReleased
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="RPO_RELEASED",reason="ON_SOURCE",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x10'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordRpoReleased",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordRpoOrphaned
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="RPO_ORPHANED",reason="UNCONFIRMED",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x10'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordRpoOrphaned",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordRpoNotInForce
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="RPO_NOT_IN_FORCE",reason="NOT_PROVEN",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x10'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordRpoNotInForce",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordPartitionsFailed
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="PARTITION_FAILED",mirror="west",instance="e1:9464"}'
        values: '_ _ 2x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordPartitionsFailed",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: partitions of a daemon that has no findings still fire alerts
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_source_away_seconds{mirror="west",instance="e1:9464"}'
        values: '60+60x20'
      - series: 'kmirrord_partitions{state="FAILED",mirror="west",instance="e1:9464"}'
        values: '1x20'
      - series: 'kmirrord_partitions{state="PREPARING",mirror="west",instance="e1:9464"}'
        values: '1x20'
      - series: 'kmirrord_partitions_expected{mirror="west",instance="e1:9464"}'
        values: '6x20'
    promql_expr_test:
      - eval_time: 16m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="KmirrordSourceAway"}', value: 1}
          - {labels: '{alertname="KmirrordPartitionsFailed"}', value: 1}
          - {labels: '{alertname="KmirrordPartitionsStuck"}', value: 1}

  - name: KmirrordTopicMissing
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="TOPIC_MISSING",reason="EXISTS_AT_DESTINATION",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x4 stale'
      - series: 'kmirrord_findings{code="TOPIC_MISSING",reason="PARTITIONS_NOT_ADDED",mirror="west",instance="e1:9464"}'
        values: '_x7 1x20'
    promql_expr_test:
      - eval_time: 11m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 12m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordTopicMissing",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordUnderMinIsr
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="UNDER_MIN_ISR",mirror="west",instance="e1:9464"}'
        values: '_ _ 2x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordUnderMinIsr",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordRehearsalFailed
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="REHEARSAL_FAILED",reason="CONTROLLER_UNUSABLE",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordRehearsalFailed",alertstate="firing",mirror="west",reason="CONTROLLER_UNUSABLE",severity="critical"}'
            value: 1

  - name: KmirrordMinIsrUnknown
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="MIN_ISR_UNKNOWN",mirror="west",instance="e1:9464"}'
        values: '_ _ 2x20'
    promql_expr_test:
      - eval_time: 16m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 17m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordMinIsrUnknown",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordPartitionsNotOpening
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_partitions{state="STOPPING",mirror="west",instance="e1:9464"}'
        values: '0 0 2x20'
      - series: 'kmirrord_partitions_expected{mirror="west",instance="e1:9464"}'
        values: '6x30'
    promql_expr_test:
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 4m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordPartitionsNotOpening",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordPartitionsStuck
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="NOT_IN_DESIRED_STATE",mirror="west",instance="e1:9464"}'
        values: '_ _ 2x20'
    promql_expr_test:
      - eval_time: 16m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 17m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordPartitionsStuck",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordCopyIncomplete
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_mirror_lag_unknown_partitions{mirror="west",instance="e1:9464"}'
        values: '0 0 2x70'
    promql_expr_test:
      - eval_time: 61m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 62m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordCopyIncomplete",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordLagUnconfirmed
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="LAG_UNKNOWN",mirror="west",instance="e1:9464"}'
        values: '_ _ 3x20'
    promql_expr_test:
      - eval_time: 11m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 12m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordLagUnconfirmed",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordCopyDiffers
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="REPLICA_DIFFERS",mirror="west",instance="e1:9464"}'
        values: '_x6 1x10'
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordCopyDiffers",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordUnverified
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="UNVERIFIED",mirror="west",instance="e1:9464"}'
        values: '1x70'
    promql_expr_test:
      - eval_time: 59m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 61m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordUnverified",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordGap
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_gap_offsets_total{mirror="west",instance="e1:9464"}'
        values: '_x6 250x90'
      - series: 'kmirrord_bridge_linked{instance="e1:9464"}'
        values: '1x100'
    promql_expr_test:
      - eval_time: 5m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordGap",alertstate="firing",mirror="west",severity="warning"}'
            value: 1
      # Over after an hour; the next gap makes the counter rise.
      - eval_time: 70m
        expr: ALERTS

  - name: one failed scrape does not report an old gap again
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_gap_offsets_total{mirror="west",instance="e1:9464"}'
        values: '250x69 stale 250x100'
      - series: 'kmirrord_bridge_linked{instance="e1:9464"}'
        values: '1x69 stale 1x100'
      - series: 'process_start_time_seconds{instance="e1:9464"}'
        values: '-86400x69 stale -86400x100'
    promql_expr_test:
      - eval_time: 71m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 130m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 131m
        expr: ALERTS{alertstate="firing"}

  - name: a long outage of the scrapes does not report an old gap again
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_gap_offsets_total{mirror="west",instance="e1:9464"}'
        values: '250x69 stale _x89 250x100'
      - series: 'kmirrord_bridge_linked{instance="e1:9464"}'
        values: '1x69 stale _x89 1x100'
      - series: 'process_start_time_seconds{instance="e1:9464"}'
        values: '-86400x69 stale _x89 -86400x100'
    promql_expr_test:
      - eval_time: 161m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 200m
        expr: ALERTS{alertstate="firing"}

  - name: a gap that a daemon finds before its first scrape is reported
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_gap_offsets_total{mirror="west",instance="e1:9464"}'
        values: '_x120 250x100'
      - series: 'kmirrord_bridge_linked{instance="e1:9464"}'
        values: '_x120 1x100'
      - series: 'process_start_time_seconds{instance="e1:9464"}'
        values: '_x120 7190x100'
    promql_expr_test:
      - eval_time: 181m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 121m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordGap",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordGroupsNotSynced
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_group_sync_age_seconds{mirror="west",instance="e1:9464"}'
        values: '10 300 360'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordGroupsNotSynced",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordSyncStale
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="SYNC_STALE",reason="groups",mirror="west",instance="e1:9464"}'
        values: '_ _ 1x4 stale'
      - series: 'kmirrord_findings{code="SYNC_UNKNOWN",reason="groups",mirror="west",instance="e2:9464"}'
        values: '_x7 1x2 stale'
      - series: 'kmirrord_findings{code="DISCOVERY_STALE",reason="NODES_UNKNOWN",mirror="west",instance="e2:9464"}'
        values: '_x10 1x20'
    promql_expr_test:
      - eval_time: 16m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 17m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordSyncStale",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordNotSynced
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="NOT_SYNCED",reason="LOG_UNREADABLE",mirror="west",instance="e1:9464"}'
        values: '0 0 1x70'
    promql_expr_test:
      - eval_time: 61m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 62m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordNotSynced",alertstate="firing",mirror="west",reason="LOG_UNREADABLE",severity="warning"}'
            value: 1

  - name: KmirrordNoRecoveryPoint
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="NO_RECOVERY_POINT",reason="SEARCH_FAILED",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordNoRecoveryPoint",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordOldRecoveryPoint
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_mirror_consistent_recovery_point_age_seconds{mirror="west",instance="e1:9464"}'
        values: '1+60x20'
      - series: 'kmirrord_findings{code="OLD_RECOVERY_POINT",reason="HELD",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordOldRecoveryPoint",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordDrillRunning
    interval: 1m
    input_series:
      - series: 'up{job="kmirrord",instance="e1:9464"}'
        values: '1x250'
      - series: 'kmirrord_findings{code="DRILL_RUNNING",reason="DRILL",mirror="west",instance="e1:9464"}'
        values: '0 0 1x248'
    promql_expr_test:
      - eval_time: 241m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 242m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordDrillRunning",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordWiderAccess
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="WIDER_ACCESS",reason="WIDER_ACCESS",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordWiderAccess",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordNoStandby
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_mirror_topics_without_standby{mirror="west",instance="e1:9464"}'
        values: '0 0 3x16 0 0'
    promql_expr_test:
      - eval_time: 16m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 17m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordNoStandby",alertstate="firing",mirror="west",severity="warning"}'
            value: 1
      - eval_time: 19m
        expr: ALERTS{alertstate="firing"}

  - name: KmirrordFailbackDeadline
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="FAILBACK_DEADLINE",reason="FAILBACK_DEADLINE",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordFailbackDeadline",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordWrittenAtSource
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="WRITTEN_AT_SOURCE",reason="WRITTEN_AT_SOURCE",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordWrittenAtSource",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordDaemonDown
    interval: 1m
    input_series:
      - series: 'up{job="kmirrord",instance="e1:9464"}'
        values: '1 1 0x20'
      - series: 'up{job="kmirrord",instance="e2:9464"}'
        values: '1x30'
    promql_expr_test:
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 4m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordDaemonDown",alertstate="firing",job="kmirrord",instance="e1:9464",severity="warning"}'
            value: 1

  - name: KmirrordAllDaemonsDown
    interval: 1m
    input_series:
      - series: 'up{job="kmirrord",cluster="east",instance="e1:9464"}'
        values: '1 1 0x20'
      - series: 'up{job="kmirrord",cluster="west",instance="w1:9464"}'
        values: '1x30'
    promql_expr_test:
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 4m
        expr: ALERTS{alertstate="firing",severity="critical"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordAllDaemonsDown",alertstate="firing",cluster="east",severity="critical"}'
            value: 1

  - name: KmirrordNotScraped
    interval: 1m
    input_series:
      - series: 'up{job="kmirrord",instance="e1:9464"}'
        values: '1 1 stale'
      - series: 'up{job="node",instance="e1:9100"}'
        values: '1x30'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordNotScraped",alertstate="firing",job="kmirrord",severity="critical"}'
            value: 1

  - name: KmirrordPartitionsUnowned
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_partitions_unowned{mirror="west",instance="e1:9464"}'
        values: '0 0 2x20'
    promql_expr_test:
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 4m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordPartitionsUnowned",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordNoCoordinator
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_partitions{state="MIRRORING",mirror="west",instance="e1:9464"}'
        values: '6x30'
      - series: 'kmirrord_partitions_expected{mirror="west",instance="e1:9464"}'
        values: '6 6 stale'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordNoCoordinator",alertstate="firing",mirror="west",severity="warning"}'
            value: 1

  - name: KmirrordBridgeDown
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_bridge_connected{instance="e1:9464"}'
        values: '1x30'
      - series: 'kmirrord_bridge_linked{instance="e1:9464"}'
        values: '1 1 0x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordBridgeDown",alertstate="firing",instance="e1:9464",severity="critical"}'
            value: 1

  - name: KmirrordStateTopic
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_state_topic_healthy{instance="e1:9464"}'
        values: '1 1 0x20'
    promql_expr_test:
      - eval_time: 6m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 7m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordStateTopic",alertstate="firing",instance="e1:9464",severity="critical"}'
            value: 1

  # Time begins at 0 here: the certificate ends an hour after 14 days, another in its place ended in the first hour.
  - name: KmirrordCertificateExpires
    interval: 1m
    input_series:
      - *scraped
      - series: >-
          kmirrord_certificate_expiry_timestamp_seconds{used_for="source west",file="/etc/kmirrord/secrets/west.pem",instance="e1:9464"}
        values: '1213200x70 1800x20'
    promql_expr_test:
      - eval_time: 1h
        expr: ALERTS
    alert_rule_test:
      - eval_time: 61m
        alertname: KmirrordCertificateExpires
        exp_alerts:
          - exp_labels: &west
              severity: warning
              instance: "e1:9464"
              used_for: source west
              file: /etc/kmirrord/secrets/west.pem
            exp_annotations:
              summary: >-
                The client certificate of daemon e1:9464 for its source west
                expires in 13d 23h 59m 0s: /etc/kmirrord/secrets/west.pem
              runbook_url: &runbook /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordcertificateexpires
      - eval_time: 80m
        alertname: KmirrordCertificateExpires
        exp_alerts:
          - exp_labels: *west
            exp_annotations:
              summary: >-
                The client certificate of daemon e1:9464 for its source west
                has expired: /etc/kmirrord/secrets/west.pem
              runbook_url: *runbook

  - name: KmirrordBridgeDegraded
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_bridge_hook_failures_total{hook="APPEND",instance="e1:9464"}'
        values: '0 0 1x20'
      - series: 'kmirrord_findings{code="BRIDGE_DEGRADED",reason="BRIDGE_DEGRADED",mirror="west",instance="e2:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 1m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordBridgeDegraded",alertstate="firing",instance="e1:9464",severity="warning"}'
            value: 1
          - labels: 'ALERTS{alertname="KmirrordBridgeDegraded",alertstate="firing",instance="e2:9464",severity="warning"}'
            value: 1

  - name: KmirrordDiskNearFloor
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_log_dir_free_bytes{dir="/near",instance="e1:9464"}'
        values: '190x20'
      - series: 'kmirrord_log_dir_floor_bytes{dir="/near",instance="e1:9464"}'
        values: '100x20'
      - series: 'kmirrord_log_dir_free_bytes{dir="/filling",instance="e1:9464"}'
        values: '2000-40x20'
      - series: 'kmirrord_log_dir_floor_bytes{dir="/filling",instance="e1:9464"}'
        values: '100x20'
      - series: 'kmirrord_log_dir_free_bytes{dir="/ample",instance="e1:9464"}'
        values: '2000-1x20'
      - series: 'kmirrord_log_dir_floor_bytes{dir="/ample",instance="e1:9464"}'
        values: '100x20'
    promql_expr_test:
      - eval_time: 4m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 8m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordDiskNearFloor",alertstate="firing",dir="/near",instance="e1:9464",severity="warning"}'
            value: 1
          - labels: 'ALERTS{alertname="KmirrordDiskNearFloor",alertstate="firing",dir="/filling",instance="e1:9464",severity="warning"}'
            value: 1

  - name: KmirrordDiskLow
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_findings{code="DISK_LOW",reason="DISK_LOW",mirror="west",instance="e1:9464"}'
        values: '0 0 1x20'
    promql_expr_test:
      - eval_time: 2m
        expr: ALERTS{alertstate="firing"}
      - eval_time: 3m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordDiskLow",alertstate="firing",mirror="west",severity="critical"}'
            value: 1

  - name: KmirrordDiskFillsUp
    interval: 1m
    input_series:
      - *scraped
      - series: 'kmirrord_build_info{instance="e1:9464",version="1"}'
        values: '1x300'
      - series: 'node_filesystem_avail_bytes{instance="e1:9100",fstype="ext4",mountpoint="/var/lib/kafka"}'
        values: '1e12x60 1e12-11e8x300'
      - series: 'node_filesystem_size_bytes{instance="e1:9100",fstype="ext4",mountpoint="/var/lib/kafka"}'
        values: '2e12x300'
      - series: 'node_filesystem_avail_bytes{instance="other:9100",fstype="ext4",mountpoint="/"}'
        values: '1e12-2e9x200'
      - series: 'node_filesystem_size_bytes{instance="other:9100",fstype="ext4",mountpoint="/"}'
        values: '2e12x300'
    promql_expr_test:
      - eval_time: 1h
        expr: ALERTS{alertstate="firing"}
      - eval_time: 4h
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="KmirrordDiskFillsUp",alertstate="firing",host="e1",instance="e1:9100",fstype="ext4",mountpoint="/var/lib/kafka",severity="critical"}'
            value: 1
