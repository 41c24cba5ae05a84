import { parseAllDocuments } from 'yaml';

/** Returns the workloads of a manifest in their order. The text may have mistakes. */
export function workloadsIn(text: string): { namespace: string; name: string }[] {
  return parseAllDocuments(text).flatMap((object) => {
    const runsPods = ['containers', 'template', 'jobTemplate'].some((field) =>
      object.hasIn(['spec', field]),
    );
    const name = object.getIn(['metadata', 'name']);
    const namespace = object.getIn(['metadata', 'namespace']) ?? 'default';
    const isNamed = typeof name === 'string' && typeof namespace === 'string';
    return runsPods && isNamed ? { namespace, name } : [];
  });
}
