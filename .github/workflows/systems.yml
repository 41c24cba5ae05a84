# Runs the README's test command on Windows and macOS, and all tests on the newest Node.js.
# pages.yml tests Linux with Node.js 24, and does not wait for this.
name: Systems

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    defaults:
      run:
        working-directory: 내 문서/kubarium
    steps:
      # The default of Git for Windows, and a path as users have it.
      - run: git config --global core.autocrlf true
        working-directory: .
      - uses: actions/checkout@v5
        with:
          path: 내 문서/kubarium
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
          cache-dependency-path: 내 문서/kubarium/package-lock.json
      - run: npm ci
      - run: npm test
      - name: Count the tests, and say why some were skipped
        run: node .ci/count.mjs

  newest-node:
    runs-on: ubuntu-latest
    container:
      image: node:current
      options: --init --shm-size=2g
    strategy:
      fail-fast: false
      matrix:
        part: [test, unit, components, features, engines]
    steps:
      - uses: actions/checkout@v5
      # Firefox does not start as root in another user's home.
      - run: HOME=/root .ci/run ${{ matrix.part }}
