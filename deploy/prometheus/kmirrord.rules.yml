# SPDX-License-Identifier: Apache-2.0
# Alerts on mirrors, for Prometheus 2.40 and later. Copy this file to a directory listed in rule_files of prometheus.yml, and
# adjust the thresholds: each is defined once, in the expression of its alert.
#
# The scrape job of the daemons must be named kmirrord. If one Prometheus watches daemons of several Kafka clusters, give the
# targets of each cluster a label "cluster". Severity critical: page the on-call operator; warning: next working day.
# runbook_url is a path on every host that has the package; put the address of your own copy in front if you publish one.
#
# A daemon that cannot use the state topic has no findings, so some rules also read the gauges of its partitions.
groups:
  - name: kmirrord-copy
    rules:
      - alert: KmirrordBehind
        expr: max by (cluster, mirror) (kmirrord_mirror_lag_max_seconds) > 300
        labels:
          severity: critical
        annotations:
          summary: >-
            Mirror {{ $labels.mirror }} is {{ $value | humanizeDuration }} behind its source: a failover now could lose writes of that period.
            Largest lag:{{ with printf "topk(3, kmirrord_partition_lag_seconds{cluster=%q,mirror=%q})" $labels.cluster $labels.mirror | query }}{{ range . }}
            {{ .Labels.topic }}-{{ .Labels.partition }}{{ end }}{{ end }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordbehind

      - alert: KmirrordSourceAway
        expr: >-
          max by (cluster, mirror) (kmirrord_findings{code="SOURCE_UNREACHABLE"}) > 0
          or max by (cluster, mirror) (kmirrord_source_away_seconds) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            The source of mirror {{ $labels.mirror }} does not respond: check the source brokers and the network
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordsourceaway

      - alert: KmirrordSwitchoverUnfinished
        expr: max by (cluster, mirror) (kmirrord_findings{code="SWITCHOVER_UNFINISHED"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            A switchover of mirror {{ $labels.mirror }} is unfinished, and both clusters may reject writes. mirrorctl list shows the
            command that completes it
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordswitchoverunfinished

      - alert: KmirrordFormerSource
        expr: max by (cluster, mirror) (kmirrord_findings{code="FORMER_SOURCE"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            Mirror {{ $labels.mirror }} was failed over away from this cluster, and not failed back. mirrorctl list shows whether
            this cluster rejects writes, and what to run
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordformersource

      - alert: KmirrordRpoAtRisk
        expr: max by (cluster, mirror) (kmirrord_findings{code="RPO_AT_RISK"}) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            Mirror {{ $labels.mirror }} has used half of an RPO limit: restore replication before the source rejects writes
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordrpoatrisk

      - alert: KmirrordRpoExceeded
        expr: max by (cluster, mirror) (kmirrord_findings{code="RPO_EXCEEDED"}) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            The source of mirror {{ $labels.mirror }} rejects writes because of an RPO limit. mirrorctl list names the topics
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordrpoexceeded

      - alert: KmirrordRpoReleased
        expr: max by (cluster, mirror) (kmirrord_findings{code="RPO_RELEASED"}) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            The source of mirror {{ $labels.mirror }} has released an RPO limit automatically: restore replication, or run mirrorctl failback after a failover
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordrporeleased

      - alert: KmirrordRpoOrphaned
        expr: max by (cluster, mirror) (kmirrord_findings{code="RPO_ORPHANED"}) > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            The source of mirror {{ $labels.mirror }} enforces an RPO limit that is not being confirmed. mirrorctl describe prints the command that ends it
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordrpoorphaned

      - alert: KmirrordRpoNotInForce
        expr: max by (cluster, mirror) (kmirrord_findings{code="RPO_NOT_IN_FORCE"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            An RPO limit of mirror {{ $labels.mirror }} is not in force: run mirrorctl rpo set again, or release it
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordrponotinforce

      - alert: KmirrordPartitionsFailed
        expr: >-
          sum by (cluster, mirror) (kmirrord_findings{code="PARTITION_FAILED"}) > 0
          or sum by (cluster, mirror) (kmirrord_partitions{state="FAILED"}) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Partitions of mirror {{ $labels.mirror }} that are FAILED and not replicating: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordpartitionsfailed

      - alert: KmirrordTopicMissing
        expr: sum by (cluster, mirror) (kmirrord_findings{code="TOPIC_MISSING"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: >-
            Topics that match mirror {{ $labels.mirror }} but are not replicated, or only in part: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordtopicmissing

      - alert: KmirrordUnderMinIsr
        expr: sum by (cluster, mirror) (kmirrord_findings{code="UNDER_MIN_ISR"}) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            Partitions of mirror {{ $labels.mirror }} that cannot be failed over, because they have fewer in-sync replicas than
            min.insync.replicas: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordunderminisr

      # The daemons have already waited for restarts and elections to pass.
      - alert: KmirrordRehearsalFailed
        expr: sum by (cluster, mirror, reason) (kmirrord_findings{code="REHEARSAL_FAILED"}) > 0
        labels:
          severity: critical
        annotations:
          summary: "A failover of mirror {{ $labels.mirror }} could fail, reason {{ $labels.reason }}: mirrorctl check names the cause"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordrehearsalfailed

      - alert: KmirrordMinIsrUnknown
        expr: sum by (cluster, mirror) (kmirrord_findings{code="MIN_ISR_UNKNOWN"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The coordinator of mirror {{ $labels.mirror }} cannot tell whether its partitions have enough in-sync replicas
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordminisrunknown

      - alert: KmirrordPartitionsNotOpening
        expr: sum by (cluster, mirror) (kmirrord_partitions{state="STOPPING"}) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Partitions of mirror {{ $labels.mirror }} stuck in STOPPING, which blocks producers: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordpartitionsnotopening

      - alert: KmirrordPartitionsStuck
        expr: >-
          sum by (cluster, mirror) (kmirrord_findings{code="NOT_IN_DESIRED_STATE"}) > 0
          or sum by (cluster, mirror) (kmirrord_partitions{state=~"UNKNOWN|PREPARING|EPOCH_FENCING|ULE_RECOVERY|PAUSING"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Partitions of mirror {{ $labels.mirror }} that do not reach their desired state: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordpartitionsstuck

      - alert: KmirrordCopyIncomplete
        expr: sum by (cluster, mirror) (kmirrord_mirror_lag_unknown_partitions) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Partitions of mirror {{ $labels.mirror }} with unknown lag, as during initial replication, which may be incomplete
            after a failover: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordcopyincomplete

      - alert: KmirrordLagUnconfirmed
        expr: sum by (cluster, mirror) (kmirrord_findings{code="LAG_UNKNOWN"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Partitions of mirror {{ $labels.mirror }} whose end offset the source does not confirm, so their lag in records may be
            too low: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordlagunconfirmed

      - alert: KmirrordCopyDiffers
        expr: sum by (cluster, mirror) (kmirrord_findings{code="REPLICA_DIFFERS"}) > 0
        labels:
          severity: critical
        annotations:
          summary: "Partitions of mirror {{ $labels.mirror }} with a replica that differs from the source: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordcopydiffers

      - alert: KmirrordUnverified
        expr: sum by (cluster, mirror) (kmirrord_findings{code="UNVERIFIED"}) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Partitions of mirror {{ $labels.mirror }} that may differ from the source and are not verified yet: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordunverified

      # The counter appears with the first gap, which increase() cannot see. It is new if a successful scrape of the last hour
      # lacked it, or if the daemon started within that hour. Failed scrapes prove nothing.
      - alert: KmirrordGap
        expr: >-
          sum by (cluster, mirror) (
            increase(kmirrord_gap_offsets_total[1h]) > 0
            or (kmirrord_gap_offsets_total and
              count_over_time(kmirrord_gap_offsets_total[1h]) < ignoring (mirror) group_left count_over_time(kmirrord_bridge_linked[1h]))
            or (kmirrord_gap_offsets_total and ignoring (mirror) time() - process_start_time_seconds < 3600)
          ) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            Mirror {{ $labels.mirror }} skipped about {{ $value | printf "%.0f" }} offsets: the source deleted their records
            before they were replicated
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordgap

      - alert: KmirrordGroupsNotSynced
        expr: max by (cluster, mirror) (kmirrord_group_sync_age_seconds) > 300
        labels:
          severity: warning
        annotations:
          summary: >-
            Consumer group offsets of mirror {{ $labels.mirror }} were read on the source
            {{ $value | humanizeDuration }} ago: after a failover, consumers may reprocess the records of that period
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordgroupsnotsynced

      # Summed over codes and daemons, so that a coordinator that keeps restarting does not reset the wait.
      - alert: KmirrordSyncStale
        expr: sum by (cluster, mirror) (kmirrord_findings{code=~"DISCOVERY_STALE|SYNC_STALE|SYNC_UNKNOWN"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Topic discovery or a sync of mirror {{ $labels.mirror }} does not succeed, so new topics, configs or group offsets may
            be missing after a failover
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordsyncstale

      - alert: KmirrordNotSynced
        expr: sum by (cluster, mirror, reason) (kmirrord_findings{code="NOT_SYNCED"}) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "Items of mirror {{ $labels.mirror }} that are not synced, reason {{ $labels.reason }}: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordnotsynced

      - alert: KmirrordNoRecoveryPoint
        expr: sum by (cluster, mirror) (kmirrord_findings{code="NO_RECOVERY_POINT"}) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Mirror {{ $labels.mirror }} has no known consistent recovery point, so a failover may leave topics with transactions read-only
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordnorecoverypoint

      - alert: KmirrordOldRecoveryPoint
        expr: >-
          max by (cluster, mirror) (kmirrord_mirror_consistent_recovery_point_age_seconds)
          and sum by (cluster, mirror) (kmirrord_findings{code="OLD_RECOVERY_POINT"}) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: The newest consistent recovery point of mirror {{ $labels.mirror }} is {{ $value | humanizeDuration }} old
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordoldrecoverypoint

      - alert: KmirrordDrillRunning
        expr: max by (cluster, mirror) (kmirrord_findings{code="DRILL_RUNNING"}) > 0
        for: 4h
        labels:
          severity: warning
        annotations:
          summary: "Topics of mirror {{ $labels.mirror }} that are not replicated because a drill was not ended: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrorddrillrunning

      - alert: KmirrordWiderAccess
        expr: sum by (cluster, mirror) (kmirrord_findings{code="WIDER_ACCESS"}) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Topics of mirror {{ $labels.mirror }} that principals can read whom the source denies: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordwideraccess

      - alert: KmirrordNoStandby
        expr: max by (cluster, mirror) (kmirrord_mirror_topics_without_standby) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Topics of mirror {{ $labels.mirror }} that were failed over and have no standby until a failback: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordnostandby

      - alert: KmirrordFailbackDeadline
        expr: sum by (cluster, mirror) (kmirrord_findings{code="FAILBACK_DEADLINE"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A failback of mirror {{ $labels.mirror }} will soon have to replicate compacted topics from scratch.
            Topics: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordfailbackdeadline

      - alert: KmirrordWrittenAtSource
        expr: sum by (cluster, mirror) (kmirrord_findings{code="WRITTEN_AT_SOURCE"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            Clients still write on the source of mirror {{ $labels.mirror }} to topics that were stopped on the destination;
            these records are not replicated. Topics: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordwrittenatsource

  - name: kmirrord-nodes
    rules:
      - alert: KmirrordDaemonDown
        expr: up{job="kmirrord"} == 0 or kmirrord_snapshot_age_seconds > 60
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The daemon {{ $labels.instance }} is unreachable or stalled
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrorddaemondown

      - alert: KmirrordAllDaemonsDown
        expr: max by (cluster) (up{job="kmirrord"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No daemon{{ with $labels.cluster }} of cluster {{ . }}{{ end }} is reachable; replication may have stopped
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordalldaemonsdown

      - alert: KmirrordNotScraped
        expr: absent(up{job="kmirrord"})
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            Prometheus has no target in the job kmirrord, so no other alert on mirrors can fire
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordnotscraped

      - alert: KmirrordPartitionsUnowned
        expr: sum by (cluster, mirror) (kmirrord_partitions_unowned) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            Partitions of mirror {{ $labels.mirror }} that are not replicating because they have no leader, or the leader has no
            working daemon or storage bridge: {{ $value }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordpartitionsunowned

      - alert: KmirrordNoCoordinator
        expr: count by (cluster, mirror) (kmirrord_partitions) unless count by (cluster, mirror) (kmirrord_partitions_expected)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: No daemon coordinates mirror {{ $labels.mirror }}, so new topics, configs and group offsets are not synced
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordnocoordinator

      - alert: KmirrordBridgeDown
        expr: kmirrord_bridge_connected == 0 or kmirrord_bridge_linked == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            The broker of daemon {{ $labels.instance }} is down or has no working storage bridge; without a bridge, clients can
            write to the mirror partitions that it leads
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordbridgedown

      - alert: KmirrordStateTopic
        expr: kmirrord_state_topic_healthy == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The daemon {{ $labels.instance }} cannot read or write the state topic, so it cannot execute commands
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordstatetopic

      - alert: KmirrordCertificateExpires
        expr: kmirrord_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: >-
            The client certificate of daemon {{ $labels.instance }} for its {{ $labels.used_for }}
            {{ if lt $value 0.0 }}has expired{{ else }}expires in {{ $value | humanizeDuration }}{{ end }}: {{ $labels.file }}
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordcertificateexpires

      - alert: KmirrordBridgeDegraded
        expr: >-
          sum by (cluster, instance) (kmirrord_findings{code="BRIDGE_DEGRADED"}) > 0
          or sum by (cluster, instance) (increase(kmirrord_bridge_hook_failures_total[1h])) > 0
        labels:
          severity: warning
        annotations:
          summary: "The storage bridge beside daemon {{ $labels.instance }} has a hook that failed, or lacks a feature"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrordbridgedegraded

      - alert: KmirrordDiskNearFloor
        expr: >-
          kmirrord_log_dir_free_bytes < 2 * kmirrord_log_dir_floor_bytes
          or predict_linear(kmirrord_log_dir_free_bytes[30m], 3600) < kmirrord_log_dir_floor_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Log directory {{ $labels.dir }} beside daemon {{ $labels.instance }} is approaching disk.floor.bytes"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrorddisknearfloor

      - alert: KmirrordDiskLow
        expr: sum by (cluster, mirror) (kmirrord_findings{code="DISK_LOW"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Log directories in which disk.floor.bytes stops the replication of mirror {{ $labels.mirror }}: {{ $value }}"
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrorddisklow

      # Needs node_exporter on the hosts of the daemons; quiet without it. The storage bridge appends no more with 5 % left, or 10 GiB.
      - alert: KmirrordDiskFillsUp
        expr: >-
          label_replace(
            predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|overlay|squashfs|iso9660"}[3h], 12 * 3600)
              < clamp_min(0.05 * node_filesystem_size_bytes, 10 * 2^30) and node_filesystem_size_bytes > 50 * 2^30,
            "host", "$1", "instance", "(.+):[0-9]+")
          and on (host) label_replace(kmirrord_build_info, "host", "$1", "instance", "(.+):[0-9]+")
        labels:
          severity: critical
        annotations:
          summary: >-
            At the current rate, {{ $labels.mountpoint }} on {{ $labels.host }} will have less than 5% or 10 GiB free within
            12 hours; replication stops if it holds the broker's logs
          runbook_url: /usr/share/doc/kmirrord/runbooks/alerts.md#kmirrorddiskfillsup
