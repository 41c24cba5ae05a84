/** The exam domains that a lesson can name, each with its weight in percent. Source: cncf/curriculum. */
export const DOMAINS = {
  'cka/troubleshooting': 30,
  'cka/architecture': 25,
  'cka/networking': 20,
  'cka/workloads': 15,
  'cka/storage': 10,
  'ckad/configuration': 25,
  'ckad/design': 20,
  'ckad/deployment': 20,
  'ckad/networking': 20,
  'ckad/observability': 15,
  'ckne/services': 25,
  'ckne/policy': 25,
  'ckne/traffic': 20,
  'ckne/core': 15,
  'kcna/fundamentals': 44,
} as const;

/** The keys of `DOMAINS`. */
export const DOMAIN_IDS = Object.keys(DOMAINS) as (keyof typeof DOMAINS)[];
