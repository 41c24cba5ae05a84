const COMMAND = /^(kubectl|minikube|helm|ssh|docker|openssl) \S+ \S/;

/** A word in capitals or an ellipsis, which the learner has to replace. */
const PLACEHOLDER = /[ =]'?[A-Z]{3,}(?![\w=])|[/"](NAME|VALUE)\b(?!":)|…/;

/** Options that are named without their values. Nothing shows what is missing, so a copy would only fail. */
const FRAGMENT = /^kubectl create (secret )?\S+ --(?!help)[\w-]+( --|$)|--from[\w-]*$/;

/** Verbs that need more than the one word after them. */
const MENTIONED =
  /^kubectl (autoscale|create( secret)?|set|rollout|auth|patch|label|taint|scale|expose|exec|edit) \S+$/;

/** Returns what can be done with the code in a task: nothing unless it is a command, which may be a pattern. */
export function commandUse(code: string): 'run' | 'copy' | undefined {
  if (!COMMAND.test(code) || MENTIONED.test(code) || FRAGMENT.test(code)) return undefined;
  return PLACEHOLDER.test(code) ? 'copy' : 'run';
}
