edit: 'test'
base64: 'example'
helm-runs: 'false'
