# SPDX-License-Identifier: Apache-2.0
# The overlay of docs/deploy/kubernetes.md.
resources:
  - kafka.yaml
  - ../../../kubernetes/apply
components:
  - ../../../kubernetes/sidecar
images:
  - {name: kmirrord, newName: registry.example.com/kmirrord, newTag: 0.8.0}
configMapGenerator:
  - {name: kmirrord-mirrors, files: [mirrors.yaml]}
