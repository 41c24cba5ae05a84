/** A request of the example controller that is not a read. */
export interface ControllerWrite {
  /** The method and the URL. */
  readonly request: string;
  readonly patch?: unknown;
  readonly code: number;
}

interface ControllerStep {
  /** A line for a shell in the folder of the example. The other fields are absent until it is recorded. */
  readonly command: string;
  readonly writes?: readonly ControllerWrite[];
  readonly log?: readonly string[];
  readonly objects?: unknown;
}

/** A file of `e2e/recordings/golden/controller`. */
export interface ControllerCase {
  readonly about?: string;
  readonly steps: readonly ControllerStep[];
}

/** A real or a simulated cluster in which the controller runs, and no further Pod starts. */
export interface ControlledCluster {
  /** Runs a line as the administrator, and returns its output. */
  run(line: string): Promise<string>;
  /** Waits until the controller rests. Returns all that it has written and printed since its start. */
  settle(): Promise<{ readonly writes: readonly ControllerWrite[]; readonly log: string }>;
}

/** Prints the objects without times, versions and what Kubernetes' own controllers report. */
const OBJECTS = `kubectl get greetings,deployments --field-selector metadata.name=hello -o json --show-managed-fields |
jq '.items | map(
  del(.metadata.uid, .metadata.resourceVersion, .metadata.creationTimestamp)
  | .metadata.managedFields |= (map(select(.manager != "kube-controller-manager") | del(.time)) | sort_by(.manager))
  | if .kind == "Deployment" then del(.status) else . end)'`;

const UID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

const withoutUids = (json: string): unknown => JSON.parse(json.replace(UID, '<uid>'));

// The number of repeated writes depends on the timing of watch events.

const NO_CHANGE = /^$| unchanged$| \(no change\)$/;

function withoutRepeats(writes: readonly ControllerWrite[]): readonly ControllerWrite[] {
  const texts = writes.map((write) => JSON.stringify(write));
  return texts.filter((text, i) => text !== texts[i - 1]).map(withoutUids) as ControllerWrite[];
}

/** Runs the commands of a case, and returns it with what has followed from each. */
export async function playController(
  given: ControllerCase,
  cluster: ControlledCluster,
): Promise<ControllerCase> {
  const steps: ControllerStep[] = [];
  let before = await cluster.settle();
  for (const { command } of given.steps) {
    await cluster.run(command);
    const after = await cluster.settle();
    const lines = after.log.slice(before.log.length).split('\n');
    steps.push({
      command,
      writes: withoutRepeats(after.writes.slice(before.writes.length)),
      log: lines.filter((line) => !NO_CHANGE.test(line)),
      objects: withoutUids(await cluster.run(OBJECTS)),
    });
    before = after;
  }
  return { ...given, steps };
}
