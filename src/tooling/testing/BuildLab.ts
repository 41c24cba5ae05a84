import { TerminalLab } from './TerminalLab.ts';

/** The files of a project, by path. Those that begin with `#!` are executable. */
export type Project = Readonly<Record<string, string>>;

/** A terminal in which projects are built. */
export class BuildLab extends TerminalLab {
  /** Builds a project in an empty directory, and returns the output. */
  async build(project: Project, options = '-t app:1'): Promise<string> {
    const writes = Object.entries(project).map(
      ([path, text]) =>
        `mkdir -p $(dirname ${path}); cat > ${path} <<'FILE'\n${text}\nFILE\n${text.startsWith('#!') ? `chmod +x ${path}\n` : ''}`,
    );
    return this.run(
      `cd; rm -rf /tmp/app; mkdir /tmp/app; cd /tmp/app\n${writes.join('')}docker build ${options} .`,
    );
  }

  /** Runs `app:1` with a published port, and returns its response and its log. */
  serve(port: number, options = ''): Promise<string> {
    return this.run(
      `docker run -d --name app -p 9:${port} ${options} app:1 > /dev/null; sleep 1; curl -sS localhost:9; docker logs app; docker rm -f app > /dev/null`,
    );
  }
}
