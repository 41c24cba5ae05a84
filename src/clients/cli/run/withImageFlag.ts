/** Rewords the cluster's notes for `run`, which has `--image` in place of the terminal's `image set`. */
export function withImageFlag(report: string): string {
  return report
    .replaceAll('the command "image set"', 'the flag --image')
    .replace(/run: image set ([^'\n]+?)(?= \[[a-z-]+\]$|$)/gm, "run with --image '$1'");
}
