apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# Only processes in the node's network namespace can connect.
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [10.244.0.1]
clusterDomain: cluster.local
resolvConf: ""
# The host's settings, swap and free disk space are not the node's concern.
protectKernelDefaults: true
oomScoreAdj: 0
failSwapOn: false
makeIPTablesUtilChains: false
volumePluginDir: /run/flex
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100
# Updates Secret volumes sooner than the default of a minute.
syncFrequency: 10s
