/** Returns a small experiment file with these controls. It ends inside `files`, so a test can append a file or a field. */
export function experimentSource(controls: readonly string[]): string {
  return `id: sample
question: Why?
controls:
${controls.map((control) => `  - ${control}`).join('\n')}
action: { label: Start, steps: [apply: web.yaml] }
picture: { show: time, subject: Deployment/default/web }
measure: restarts
files:
  web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 1 # Pods
      template:
        spec:
          containers:
          - name: web
            livenessProbe:
              periodSeconds: 10
          volumes:
          - name: data
            emptyDir: {}
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: web }
    spec:
      type: ClusterIP
      ports: [{ port: 80, name: http }]
`;
}
