# Publishes the page of a commit whose tests pass. Enable it once: Settings > Pages > Source: GitHub Actions.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      skip-tests:
        description: Publish without running the tests
        type: boolean
        default: false
  workflow_call:

concurrency:
  group: pages

# The jobs set no time limit, which a slow runner could miss. Each test has its own.
jobs:
  test:
    if: ${{ !inputs.skip-tests }}
    # The lockfile's Chromium, as in .ci/run. The runner's own changes with its image.
    env:
      PW_CHROMIUM: npm
    runs-on: ubuntu-latest
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: npm ci && npm test && npm run check:types

  # `npm run test:long`, in parts. Only a release runs the whole sweeps.
  long:
    if: ${{ !inputs.skip-tests }}
    env:
      KUBARIUM_SWEEPS: ${{ github.ref_type == 'tag' && 'all' || 'sample' }}
    runs-on: ubuntu-latest
    # Debian with the browsers of .ci/run, and none of the runner's browsers, kubectl or Helm.
    container:
      image: node:24-bookworm
      options: --init --shm-size=2g
    permissions:
      contents: read
    strategy:
      matrix:
        part: [unit, components, features, engines]
    steps:
      - uses: actions/checkout@v5
      # .ci/run would only skip the tests of a browser that it cannot install.
      - if: matrix.part == 'features' || matrix.part == 'engines'
        run: apt-get update && xargs -a .ci/packages apt-get install -y --no-install-recommends
        env:
          DEBIAN_FRONTEND: noninteractive
      # With Go, the tests build the kubectl of the simulated version.
      - if: matrix.part == 'unit'
        uses: actions/setup-go@v6
        with:
          go-version: '1.26'
          cache: false
      # Firefox does not start as root in another user's home.
      - run: HOME=/root .ci/run ${{ matrix.part }}

  build:
    needs: [test, long]
    if: ${{ !cancelled() && (inputs.skip-tests || (needs.test.result == 'success' && needs.long.result == 'success')) }}
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - id: pages
        uses: actions/configure-pages@v6
      - run: npm ci --ignore-scripts && npm run build
        env:
          VITE_PUBLIC_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/page

  deploy:
    needs: build
    if: ${{ !cancelled() && needs.build.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
