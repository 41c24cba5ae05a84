/** The hosts of the clouds' own registries. */
const REGISTRIES = [
  ['EKS', /^\d{12}\.dkr[.-]ecr[\w.-]*\.(?:amazonaws\.com(?:\.cn)?|on\.aws)\//],
  ['GKE', /^(?:(?:[a-z]+\.)?gcr\.io|[\w-]+\.pkg\.dev)\//],
  ['AKS', /^[\w-]+\.azurecr\.(?:io|cn|us)\//],
] as const;

/** Returns the managed Kubernetes whose nodes can be allowed to pull an image without a Secret. */
export function cloudOf(image: string): 'EKS' | 'GKE' | 'AKS' | undefined {
  return REGISTRIES.find(([, host]) => host.test(image))?.[0];
}
