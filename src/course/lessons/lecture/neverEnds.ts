const WATCHES = /\bkubectl\b.*\b(get|events)\b[^|]*\s(-w|--watch|--watch-only)(=true)?(\s|$)/;
const FOLLOWS = /\b(kubectl\b.*\blogs|journalctl|tail)\b[^|]*\s(-f|--follow)(=true)?(\s|$)/;
const STAYS = /^\s*(watch\s|kubectl\b.*\s(port-forward|proxy)(\s|$))/;
/** What ends such a command, or runs it in a container or in the background. */
const LIMITED = /\btimeout\b|\|\s*(head|grep\s+-\w*[mq])|\bkubectl (run|create)\b|&\s*$/;

/** Longer lines are not examined. */
const LINE_MAX = 500;

/** Returns whether a command line waits for Ctrl+C, which a lecture cannot press. */
export function neverEnds(line: string): boolean {
  return line
    .slice(0, LINE_MAX)
    .split(/;|&&|\n/)
    .some((one) => !LIMITED.test(one) && [WATCHES, FOLLOWS, STAYS].some((form) => form.test(one)));
}
