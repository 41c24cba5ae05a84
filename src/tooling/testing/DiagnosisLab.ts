import { SECOND } from '../../engine/sim/time.ts';
import { applyText } from '../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell } from '../../clients/library/createShell.ts';
import type { Finding } from '../../protocol/problems.ts';
import { clusterProblems } from '../../worker/answers/components/clusterProblems.ts';
import { Diagnosis } from '../../worker/answers/diagnosis/Diagnosis.ts';
import { sourceOf } from '../../worker/simulated/sourceOf.ts';
import type { BrokenApp } from './BrokenApp.ts';

/** A small cluster in which applications are broken and diagnosed. */
export class DiagnosisLab {
  readonly driver = bootDriver({ controlPlanes: 1, nodes: 2 });
  /** The findings at each moment at which `run` has asked. */
  readonly seen: (readonly Finding[])[] = [];
  readonly #shell = createShell(this.driver);

  get diagnosis(): Diagnosis {
    return Diagnosis.of(sourceOf(this.driver.run.cluster));
  }

  findings(): readonly Finding[] {
    return clusterProblems(this.driver.run.cluster);
  }

  ids(): readonly string[] {
    return this.findings().map((f) => f.id);
  }

  async apply(manifest: string): Promise<void> {
    const results = await applyText(manifest, this.driver, { namespace: 'default' });
    const failed = results.find((result) => result.verb === 'failed');
    if (failed) throw new Error(failed.message);
  }

  /** Runs a line in the terminal and returns its output. */
  async type(line: string): Promise<string> {
    let text = '';
    const out = (more: string): void => void (text += more);
    await this.#shell.run(
      line,
      { out, err: out, clear: () => undefined },
      new AbortController().signal,
    );
    return text;
  }

  /** Ends the background jobs of the terminal. */
  close(): void {
    this.#shell.close();
  }

  /** Runs the clock, and asks for the findings after each step. */
  async run(seconds: number, step = 0.5): Promise<void> {
    for (let passed = 0; passed < seconds; passed += step) {
      await this.driver.sleep(step * SECOND);
      this.seen.push(this.findings());
    }
  }

  /** Requests a host and path from outside, at the address of the Ingress add-on. */
  async request(address: string): Promise<void> {
    const host = address.split('/')[0];
    const ip = (await this.type('minikube ip')).trim();
    const command = ['curl', '--resolve', `${host}:80:${ip}`, `http://${address}`];
    this.driver.command({ do: 'traffic', from: { at: 'outside' }, command });
  }

  async break(app: BrokenApp): Promise<void> {
    if (app.addon) await this.type(`minikube addons enable ${app.addon}`);
    if (app.before) await this.apply(app.before).then(() => this.run(10));
    await this.apply(app.manifest);
    if (app.fault) this.driver.command({ do: 'fault', fault: app.fault });
    if (app.kubectl ?? app.request) await this.run(10);
    if (app.kubectl) await this.type(`kubectl ${app.kubectl}`);
    if (app.request) await this.request(app.request);
    await this.run(app.seconds);
  }
}
