import { printable, printableJson } from '../../../protocol/printable.ts';
import { NAMESPACE_NAME } from '../../../protocol/real.ts';
import { openBrowser } from '../openBrowser.ts';
import { PAGE_FOLDER } from '../pageFolder.ts';
import { integerFlag, parseFlags, UsageError } from '../Subcommand.ts';
import { loadLogin } from './login/loadLogin.ts';
import { problemReport, problemText } from './problemReport.ts';
import { ReadClient } from './ReadClient.ts';
import { startView, USUAL_VIEW_PORT } from './startView.ts';
import type { ViewedCluster } from './ViewedCluster.ts';
import { openCluster } from './ViewedCluster.ts';

/** The text of `--help`. */
export const USAGE = `Usage: kubarium view [--kubeconfig F] [--context C] [-n NAMESPACE] [--port N] [--problems [-o json]]

Shows a real cluster in the page, live. It only reads, and the values of Secrets stay in this process.

  --kubeconfig F   The kubeconfig (default: $KUBECONFIG, or ~/.kube/config)
  --context C      Its context (default: the current one)
  -n, --namespace  Read one Namespace (default: all, or the context's if all may not be read)
  --port N         Port of the page on loopback (default: ${USUAL_VIEW_PORT}, or the next free one; 0: any)
  --problems       Print the problems and exit: 1 if there are any, 2 if the cluster cannot be read
  -o json          With --problems, print { ok, problems, unreadable }`;

const TEXT = { type: 'string' } as const;

const UNREADABLE = 2;

function parseOptions(args: readonly string[]) {
  const { values } = parseFlags({
    args: [...args],
    options: {
      kubeconfig: TEXT,
      context: TEXT,
      namespace: { ...TEXT, short: 'n' },
      port: TEXT,
      problems: { type: 'boolean' },
      output: { ...TEXT, short: 'o' },
    },
  });
  const { output, namespace, problems } = values;
  if (output !== undefined && (output !== 'json' || !problems))
    throw new UsageError('-o takes json, together with --problems');
  if (namespace !== undefined && !NAMESPACE_NAME.test(namespace))
    throw new UsageError(`"${namespace}" is not the name of a Namespace`);
  return { ...values, port: integerFlag('--port', values.port, 0, 65_535) };
}

/** Returns why a cluster shows nothing, or undefined. */
function whyUnread({ status, namespace }: ViewedCluster): string | undefined {
  const { state, error, context, namespaces } = status;
  if (state === 'forbidden') return `${error}\nChoose a Namespace that you may read with -n.`;
  if (state === 'lost') return `the cluster of the context "${context}" cannot be read: ${error}`;
  const isMissing = namespace !== '' && namespaces.length > 0 && !namespaces.includes(namespace);
  return isMissing ? `there is no Namespace "${namespace}"` : undefined;
}

function fail(message: string): number {
  process.stderr.write(`${printable(message)}\n`);
  return UNREADABLE;
}

function printProblems(cluster: ViewedCluster, output: string | undefined): number {
  const report = problemReport(cluster);
  const text = output ? printableJson(report) : printable(problemText(report, cluster.namespace));
  process.stdout.write(`${text}\n`);
  return report.ok ? 0 : 1;
}

/** Prints the problems, or serves the page until SIGINT or SIGTERM. */
export async function main(args: readonly string[]): Promise<number> {
  const { kubeconfig, context, namespace, port, problems, output } = parseOptions(args);
  let client;
  try {
    client = new ReadClient(loadLogin(kubeconfig, context), fail);
  } catch (error) {
    return fail((error as Error).message);
  }
  const cluster = await openCluster(client, namespace, !problems);
  const reason = whyUnread(cluster);
  if (problems) return reason === undefined ? printProblems(cluster, output) : fail(reason);
  // The page says the same, and shows the cluster as soon as it answers.
  if (reason !== undefined) fail(reason);
  const { url, close } = await startView(PAGE_FOLDER, client, cluster, port).catch(
    (error: unknown) => {
      cluster.close();
      throw error;
    },
  );
  const stopped = new Promise((done) => process.once('SIGINT', done).once('SIGTERM', done));
  process.stdout.write(`Context: ${printable(client.context)} (read-only)\nPage: ${url}\n`);
  openBrowser(url);
  await stopped;
  close();
  return 0;
}
