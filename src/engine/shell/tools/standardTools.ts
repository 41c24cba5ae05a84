import { shellTool } from '../lang/shellTool.ts';
import type { Tool } from '../Tool.ts';
import { awk } from './awk/awk.ts';
import { bc } from './bc.ts';
import { date } from './date.ts';
import { expr } from './expr.ts';
import { dd } from './files/dd.ts';
import { DISK_TOOLS } from './files/disks.ts';
import { EDITING_TOOLS } from './files/editing.ts';
import { find } from './files/find.ts';
import { gzip } from './files/gzip.ts';
import { ls, stat } from './files/listing.ts';
import { chmod, chown } from './files/modes.ts';
import { NAME_TOOLS } from './files/names.ts';
import { tar } from './files/tar.ts';
import { COLUMN_TOOLS } from './filters/columns.ts';
import { COPYING_TOOLS } from './filters/copying.ts';
import { cmp, diff } from './filters/diff.ts';
import { ENCODING_TOOLS } from './filters/encoding.ts';
import { grep } from './filters/grep.ts';
import { head, tail } from './filters/headAndTail.ts';
import { SORTING_TOOLS } from './filters/sorting.ts';
import { getopt } from './getopt.ts';
import { tput } from './tput.ts';
import { IDENTITY_TOOLS } from './identity.ts';
import { jq } from './jq/jq.ts';
import { PRINTING_TOOLS } from './printing.ts';
import { SIGNAL_TOOLS } from './process/kill.ts';
import { ps } from './process/ps.ts';
import { RUNNING_TOOLS } from './process/running.ts';
import { top } from './process/top.ts';
import { xargs } from './process/xargs.ts';
import { sed } from './sed/sed.ts';
import { runTest } from './testTool.ts';
import { install } from './files/install.ts';
import { tree } from './files/tree.ts';
import { DUMP_TOOLS } from './filters/dumps.ts';
import { RESHAPING_TOOLS } from './filters/reshaping.ts';

const test: Tool = (c) => runTest(c, c.name, c.args);

const TOOLS = new Map<string, Tool>(
  Object.entries({
    ...COLUMN_TOOLS,
    ...COPYING_TOOLS,
    ...DISK_TOOLS,
    ...DUMP_TOOLS,
    ...EDITING_TOOLS,
    ...ENCODING_TOOLS,
    ...IDENTITY_TOOLS,
    ...NAME_TOOLS,
    ...PRINTING_TOOLS,
    ...RESHAPING_TOOLS,
    ...RUNNING_TOOLS,
    ...SIGNAL_TOOLS,
    ...SORTING_TOOLS,
    sh: shellTool,
    ash: shellTool,
    dash: shellTool,
    bash: shellTool,
    true: () => 0,
    false: () => 1,
    test,
    '[': test,
    awk,
    bc,
    chgrp: chown,
    chmod,
    chown,
    cmp,
    date,
    dd,
    diff,
    egrep: grep,
    expr,
    fgrep: grep,
    find,
    getopt,
    grep,
    gunzip: gzip,
    gzip,
    head,
    install,
    jq,
    ls,
    ps,
    sed,
    stat,
    tail,
    tar,
    top,
    tput,
    tree,
    xargs,
    zcat: gzip,
  }),
);

/** The names of all standard tools. */
export const STANDARD_TOOL_NAMES: readonly string[] = [...TOOLS.keys()].sort();

/** Returns a shell or a tool that needs nothing but files and processes. */
export function standardTool(name: string): Tool | undefined {
  return TOOLS.get(name);
}
