/** The Pods of the figure `probe`, and their probe. */
export const PROBED = ['web-1', 'web-2', 'web-3'] as const;
export const PROBE = { periodSeconds: 2, failureThreshold: 3 } as const;
export const NODE_PORT = 30080;

export const probedPod = (
  name: string,
  periodSeconds: number = PROBE.periodSeconds,
): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: web } }
spec:
  containers:
    - name: web
      image: nginx:1.27
      readinessProbe:
        httpGet: { path: /, port: 80 }
        periodSeconds: ${periodSeconds}
        failureThreshold: ${PROBE.failureThreshold}
`;

export const SERVICE = `apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  type: NodePort
  selector: { app: web }
  ports: [{ port: 80, nodePort: ${NODE_PORT} }]
`;
