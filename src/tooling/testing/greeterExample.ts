import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Tests and npm scripts run in the project's root. */
const FOLDER = join(process.cwd(), 'src/tooling/testing/greeter');

/** The files of a controller in shell that keeps a Deployment for each Greeting, by name. */
export const GREETER_FILES: Readonly<Record<string, string>> = Object.fromEntries(
  readdirSync(FOLDER).map((name) => [name, readFileSync(join(FOLDER, name), 'utf8')]),
);

/** Returns the command that writes a file in the terminal. */
export function writeFile(name: string, text: string): string {
  return `cat > ${name} <<'END_OF_FILE'\n${text.trimEnd()}\nEND_OF_FILE\n`;
}

/** Writes these files in the terminal, and defines the kind. */
export const DEFINE_GREETING = `${Object.entries(GREETER_FILES)
  .map(([name, text]) => writeFile(name, text))
  .join('')}kubectl apply -f crd.yaml > /dev/null; sleep 1`;

/** Runs `controller.sh` in a Pod of the Deployment `greeter`. */
export const INSTALL_GREETER = `{
kubectl create configmap greeter --from-file=controller.sh --from-file=deployment.jq
kubectl apply -f operator.yaml
kubectl rollout status deployment greeter
} > /dev/null; sleep 2`;
