import { clusterOfRows } from '../../app/base/stores/ClusterView.ts';
import { readUsers, type UsersFacts } from '../../app/panels/canvas/users/readUsers.ts';
import { applyText } from '../../clients/kubectl/apply/applyText.ts';
import type { ClusterOptions } from '../../clients/library/api.ts';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import { createShell } from '../../clients/library/createShell.ts';
import { Driver } from '../../clients/library/Driver.ts';
import type { ClusterCommand } from '../../engine/api/ClusterCommand.ts';
import { streams } from '../../worker/answers/load/streams.ts';
import { Observer } from '../../worker/Observer.ts';
import { Run } from '../../worker/run/Run.ts';

/** A cluster with an application to which users send requests. */
export class UsersLab {
  readonly run: Run;
  readonly #driver: Driver;
  #facts: UsersFacts | undefined;

  private constructor(driver: Driver) {
    this.#driver = driver;
    this.run = driver.run;
  }

  /** Boots a cluster, and lets an application start. */
  static async with(manifest: string, options: ClusterOptions): Promise<UsersLab> {
    const lab = new UsersLab(bootDriver(options));
    await applyText(manifest, lab.#driver, { namespace: 'default' });
    await lab.wait(60);
    return lab;
  }

  copy(): UsersLab {
    const { cluster } = this.run;
    return new UsersLab(
      new Driver(new Run(cluster.config, { cluster: cluster.save(), commands: [] })),
    );
  }

  async wait(seconds: number): Promise<void> {
    await this.#driver.sleep(seconds * 1e6);
  }

  async sh(line: string): Promise<string> {
    let text = '';
    const write = (more: string): void => void (text += more);
    const io = { out: write, err: write, clear: () => undefined };
    await createShell(this.#driver).run(line, io, new AbortController().signal);
    return text.trim();
  }

  /** Starts a load on a LoadBalancer Service, or on a URL, and lets it run for a few seconds. */
  async send(to: string, more: Partial<Extract<ClusterCommand, { do: 'load' }>> = {}) {
    const url = to.startsWith('http')
      ? to
      : await this.sh(`kubectl get svc ${to} -o jsonpath='{..ingress[0].ip}:{..ports[0].port}'`);
    this.run.command({ do: 'load', command: ['curl', url], perSecond: 10, ...more });
    await this.wait(4);
    return this.facts();
  }

  power(kind: 'stop' | 'start', target: string): void {
    this.run.command({ do: 'fault', fault: { kind, target } });
  }

  /** Reads the map, as the page does once a second. */
  facts(chosen = ''): UsersFacts {
    const { cluster } = this.run;
    const rows = clusterOfRows({ ...new Observer(cluster).base(), events: [] });
    const choices = { chosen, selected: '', details: false };
    return (this.#facts = readUsers(rows, streams(cluster)!, choices, this.#facts));
  }
}
