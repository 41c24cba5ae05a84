import { setTimeout as sleep } from 'node:timers/promises';
import { Addons } from '../../kubectl/addons/addons.ts';
import { applyText } from '../../kubectl/apply/applyText.ts';
import type { Transport } from '../../kubectl/client/Transport.ts';
import type { ManifestFile } from '../run/readManifests.ts';
import type { LiveCluster } from './cluster/LiveCluster.ts';

/** The time that a new CustomResourceDefinition gets to be served, ms. */
const ESTABLISH_MS = 200;

/**
 * Installs the add-ons of `--addons` and applies the files of `--manifests`. Throws with the file and
 * line of each object that is refused.
 */
export async function applyManifests(
  live: LiveCluster,
  {
    addons = [],
    manifests: files,
  }: { readonly addons?: readonly string[]; readonly manifests: readonly ManifestFile[] },
  log: (line: string) => void,
): Promise<void> {
  const transport: Transport = {
    request: (request) => live.request(request),
    watch: () => Promise.reject(new Error('apply opens no watch')),
    now: () => live.env.now,
    sleep: (us) => sleep(us / 1000),
  };
  for (const name of addons) await new Addons(transport).enable(name);
  const applyAll = async (): Promise<readonly string[]> => {
    const errors: string[] = [];
    for (const { name, text } of files) {
      for (const { verb, message, line, problems, warnings } of await applyText(text, transport, {
        namespace: 'default',
      })) {
        for (const warning of warnings) log(`${name}:${line}: ${warning}`);
        if (verb === 'failed')
          errors.push(
            `${name}:${problems[0]?.line ?? line}: ${message.replaceAll('STDIN', () => name)}`,
          );
      }
    }
    return errors;
  };
  if ((await applyAll()).length === 0) return;
  // A second pass creates objects that come before their Namespace or definition.
  await sleep(ESTABLISH_MS);
  const errors = await applyAll();
  if (errors.length > 0) throw new Error(errors.join('\n'));
}
