const COMMAND = /^(kubectl|minikube|helm|ssh|docker|openssl) \S+ \S/;

/** A placeholder in capitals, an ellipsis, a missing name, or a last option without its value. */
const INCOMPLETE = /[ =]'?[A-Z]{3,}(?![\w=])|…|^kubectl create \S+ --|--from[\w-]*$/;

/** Verbs that need more than the one word after them. */
const MENTIONED =
  /^kubectl (autoscale|create|set|rollout|auth|patch|label|taint|scale|expose|exec|edit) \S+$/;

/** Returns what can be done with the code in a task: nothing unless it is a command, which may be a pattern. */
export function commandUse(code: string): 'run' | 'copy' | undefined {
  if (!COMMAND.test(code) || MENTIONED.test(code)) return undefined;
  return INCOMPLETE.test(code) ? 'copy' : 'run';
}
