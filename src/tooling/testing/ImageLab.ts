import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell, withTimeout } from '../../clients/library/createShell.ts';
import type { ImageOrigin } from '../../protocol/imageOrigin.ts';
import type { Finding } from '../../protocol/problems.ts';
import { QUESTIONS } from '../../worker/questions.ts';
import { restoredRun } from '../../worker/run/restoredRun.ts';
import { bootedRun } from './booted.ts';

/** A cluster with three workers and a terminal, for tests that build images and deploy them as `hello`. */
export class ImageLab {
  readonly driver = bootDriver({ controlPlanes: 1, nodes: 3 });
  readonly #config = this.driver.run.cluster.config;
  #shell = createShell(this.driver);

  /** Continues from a snapshot, or else from the boot. */
  restore(bytes?: Uint8Array): void {
    this.driver.replace(bytes ? restoredRun(bytes).run : bootedRun(this.#config));
    this.#shell = createShell(this.driver);
  }

  /** Runs a line and returns all of its output. */
  async run(line = ''): Promise<string> {
    let output = '';
    const out = (text: string): void => void (output += text);
    const io = { out, err: out, clear: () => undefined, ask: () => Promise.resolve(undefined) };
    await withTimeout(this.driver, 900e6, io, (signal) => this.#shell.run(line, io, signal));
    return output.trim();
  }

  /** Builds a web server with a page, and returns the image's digest. */
  build(name: string, page: string): Promise<string> {
    return this.run(
      `mkdir -p ~/app; cd ~/app; echo ${page} > index.html; printf 'FROM nginx\\nCOPY index.html /usr/share/nginx/html/\\n' > Dockerfile; docker build -qt ${name} . 2> /dev/null; cd`,
    );
  }

  async publish(name: string, page: string): Promise<string> {
    const digest = await this.build(name, page);
    await this.run(`docker push ${name}`);
    return digest;
  }

  /** Applies the Deployment, which spreads its Pods evenly, and waits for their first pulls. */
  deploy(image: string, { replicas = 1, policy = '', secret = '' } = {}): Promise<string> {
    const labels = { app: 'hello' };
    const selector = { matchLabels: labels };
    const spread = {
      maxSkew: 1,
      topologyKey: 'kubernetes.io/hostname',
      whenUnsatisfiable: 'DoNotSchedule',
      nodeTaintsPolicy: 'Honor',
      labelSelector: selector,
      matchLabelKeys: ['pod-template-hash'],
    };
    const spec = {
      containers: [{ name: 'hello', image, ...(policy && { imagePullPolicy: policy }) }],
      topologySpreadConstraints: [spread],
      ...(secret && { imagePullSecrets: [{ name: secret }] }),
    };
    const template = { metadata: { labels }, spec };
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'hello' },
      spec: { replicas, selector, strategy: { type: 'Recreate' }, template },
    };
    return this.run(`echo '${JSON.stringify(deployment)}' | kubectl apply -f -; sleep 12`);
  }

  origin(key = 'Deployment/default/hello', container?: string): ImageOrigin {
    return QUESTIONS.imageOrigin(this.driver.run, { key, container })!;
  }

  problems(): readonly Finding[] {
    return QUESTIONS.problems(this.driver.run);
  }
}
