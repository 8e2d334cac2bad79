name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compare the tag with the version in pom.xml
        run: |
          version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' pom.xml)
          if [ "v$version" != "$GITHUB_REF_NAME" ]; then
            echo "Tag $GITHUB_REF_NAME does not match version $version in pom.xml. Change the version, or tag v$version." >&2
            exit 1
          fi

  tests:
    needs: version
    uses: ./.github/workflows/nightly.yml

  publish:
    needs: tests
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - run: sudo apt-get -qq update && sudo apt-get -qqy install --no-install-recommends rpm
      - run: deploy/package
      - uses: docker/setup-qemu-action@v3
        with:
          platforms: arm64
      - uses: docker/setup-buildx-action@v3
      - name: Build and push the images
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          version=${GITHUB_REF_NAME#v}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          # Both images are built before either is pushed; the second round uses the cache.
          for output in --output=type=cacheonly --push; do
            for image in kmirrord:kmirrord kafka:kmirrord-kafka; do
              docker buildx build --platform linux/amd64,linux/arm64 "$output" \
                --file "docker/${image%:*}/Dockerfile" --tag "$registry/${image#*:}:$version" .
            done
          done
      - name: Publish the packages
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes target/release/*
