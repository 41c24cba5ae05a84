/** A small healthy application: nginx in `web` passes `/api/` on to `api`. */
export const HEALTHY_APP = `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  GREETING: hello
  site.conf: |
    server {
      listen 80;
      location /api/ { proxy_pass http://api:5678/; }
      location / { root /usr/share/nginx/html; }
    }
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: { app: web }
  ports:
    - port: 80
      targetPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: api
spec:
  selector: { app: api }
  ports:
    - port: 5678
      targetPort: 5678
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          volumeMounts:
            - { name: site, mountPath: /etc/nginx/conf.d }
      volumes:
        - name: site
          configMap:
            name: settings
            items:
              - { key: site.conf, path: site.conf }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  selector:
    matchLabels: { app: api }
  template:
    metadata:
      labels: { app: api }
    spec:
      containers:
        - name: api
          image: hashicorp/http-echo:1.0
          args: ['-text=ok']
          env:
            - name: GREETING
              valueFrom:
                configMapKeyRef: { name: settings, key: GREETING }
`;

/** Returns a manifest with the first occurrence of a text replaced. */
export function edited(from: string, to: string, manifest = HEALTHY_APP): string {
  if (!manifest.includes(from)) throw new Error(`the manifest has no "${from}"`);
  return manifest.replace(from, () => to);
}

/** Returns a manifest with more objects, each as `apiVersion kind name` and its other fields. */
export function plus(objects: Readonly<Record<string, string>>, manifest = HEALTHY_APP): string {
  const documents = Object.entries(objects).map(([head, rest]) => {
    const [apiVersion, kind, name, namespace] = head.split(' ');
    const metadata = `{ name: ${name}${namespace ? `, namespace: ${namespace}` : ''} }`;
    return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: ${metadata}\n${rest}\n`;
  });
  return [manifest, ...documents].filter((text) => text !== '').join('---\n');
}

/** Returns the application with another field in the container `nginx`, or in its Pod. */
export const inNginx = (field: string, manifest = HEALTHY_APP): string =>
  edited('image: nginx:1.27\n', `image: nginx:1.27\n          ${field}\n`, manifest);
export const inWebPod = (field: string, manifest = HEALTHY_APP): string =>
  edited('      containers:\n', `      ${field}\n      containers:\n`, manifest);

export const ingressTo = (name: string, port = 80, path = '/', manifest = HEALTHY_APP): string =>
  plus(
    {
      'networking.k8s.io/v1 Ingress shop': `spec:
  ingressClassName: nginx
  rules:
    - host: shop.test
      http:
        paths:
          - path: ${path}
            pathType: Prefix
            backend:
              service: { name: ${name}, port: { number: ${port} } }`,
    },
    manifest,
  );

export const withPolicy = (spec: string, manifest = HEALTHY_APP): string =>
  plus({ 'networking.k8s.io/v1 NetworkPolicy fence': `spec: ${spec}` }, manifest);

export const withAutoscaler = (target: string, manifest = HEALTHY_APP): string =>
  plus(
    {
      'autoscaling/v2 HorizontalPodAutoscaler web': `spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ${target} }
  minReplicas: 2
  maxReplicas: 4`,
    },
    manifest,
  );

export const withClaim = (fields: string, claimName = 'data'): string =>
  plus(
    {
      'v1 PersistentVolumeClaim data': `spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
  ${fields}`,
    },
    edited(
      'volumes:\n',
      `volumes:\n        - { name: data, persistentVolumeClaim: { claimName: ${claimName} } }\n`,
    ),
  );

/** Returns the spec of a Pod that runs a script. */
export const script = (line: string, more = ''): string =>
  `{ ${more}containers: [{ name: job, image: busybox:1.36, command: [sh, -c, '${line}'] }] }`;

export const CALL_API = 'exec deploy/web -- curl -m 2 localhost/api/';
export const ONLY_BACKEND =
  '{ podSelector: { matchLabels: { app: api } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: backend } } }] }] }';
export const CPU_REQUEST = 'resources: { requests: { cpu: 100m } }';
