import { course } from 'virtual:syllabus';
import { describe, expect, it } from 'vitest';
import { BUILT_IN_COURSES } from './builtInCourses.ts';
import type { Lesson, Task, Text } from './Lesson.ts';

const { lessons } = BUILT_IN_COURSES[0]!;

/** Each term in English and Korean, as regular expressions, under the lesson that introduces it. */
const TERMS: Readonly<Record<string, readonly (readonly [en: string, ko: string])[]>> = {
  'first-pod': [
    ['Pod', 'Pod'],
    ['node', '노드'],
    ['control plane', '컨트롤 플레인'],
    ['cluster', '클러스터'],
    ['kubectl', 'kubectl'],
  ],
  'first-deployment': [
    ['Deployment', 'Deployment'],
    ['replicas', 'replicas|레플리카'],
  ],
  'first-service': [
    ['Service', 'Service'],
    ['label', '레이블'],
    ['selector', '셀렉터'],
    ['Namespace', 'Namespace'],
  ],
  'first-config': [['ConfigMap', 'ConfigMap']],
  'first-storage': [['\\bclaim', 'PVC']],
  'first-way-in': [
    ['ClusterIP', 'ClusterIP'],
    ['LoadBalancer', 'LoadBalancer'],
  ],
  'first-rollout': [
    ['rollout', '롤아웃'],
    ['probe', '프로브'],
  ],
  'first-repair': [['targetPort', 'targetPort']],
};

/** Terms that the course does not explain, and so must not use. */
const UNEXPLAINED =
  /kubelet|kube-|etcd|API|schedul|controller|endpoint|manifest|object|workload|ReplicaSet|Ingress|NodePort|Secret|taint|Lease|테인트|스케줄|컨트롤러|엔드포인트|매니페스트|오브젝트|워크로드/i;

/** Returns the texts of a task in the order in which they appear. */
function textsOf({ text, question, check, warnings, hints, after }: Task) {
  const asked = question ? [question.text, ...question.options.map((o) => o.text)] : [];
  const ticks = check.flatMap((c) => [c.label, c.found]);
  return [text, ...asked, ...ticks, ...warnings.map((w) => w.text), ...hints, after];
}

describe.each(['en', 'ko'] as const)('First steps (%s)', (language) => {
  const read = (texts: readonly (Text | undefined)[]): string =>
    texts.map((t) => (typeof t === 'object' ? t[language] : t)).join('\n');
  const tasksOf = (lesson: Lesson): string => read(lesson.tasks.flatMap(textsOf));
  const allOf = (lesson: Lesson): string =>
    `${read([lesson.title, lesson.about])}\n${tasksOf(lesson)}`;
  const terms = Object.entries(TERMS).flatMap(([id, list]) =>
    list.map(([en, ko]) => [language === 'en' ? en : ko, id] as const),
  );

  it.each(terms)('introduces %s in %s, in bold, and uses it nowhere before', (term, id) => {
    const pattern = new RegExp(term, 'i');
    const first = lessons.find((l) => pattern.test(allOf(l)));
    expect(first?.id).toBe(id);
    const text = tasksOf(first!);
    expect(text.slice(0, text.search(pattern)).slice(-20)).toMatch(/\*\*$/);
  });

  it('uses no term that it does not explain', () => {
    expect(lessons.map(allOf).join('\n')).not.toMatch(UNEXPLAINED);
  });

  it('compares only with the parts of Docker that its chapter has shown', () => {
    const mentions = lessons.flatMap((lesson) => allOf(lesson).match(/`(docker \w+|-\w)`/g) ?? []);
    expect(new Set(mentions)).toEqual(new Set(['`docker run`', '`docker rm`', '`-p`']));
  });

  it('names only lines that have the quoted text', () => {
    const named = lessons.flatMap(({ files, tasks }) =>
      tasks.flatMap((task, i) => {
        const file = files[tasks.slice(0, i + 1).findLast((t) => t.open)!.open!]!.split('\n');
        return textsOf(task).flatMap((text) => {
          const [, en, ko] = /line (\d+)|(\d+)번째 줄/.exec(read([text])) ?? [];
          const line = file[Number(en ?? ko) - 1]?.toLowerCase();
          return (en ?? ko) ? { line, text: read([text]).toLowerCase() } : [];
        });
      }),
    );
    expect(named).not.toEqual([]);
    for (const { line, text } of named) {
      const quoted = [...text.matchAll(/`(.+?)`/g)].some(([, code]) => line?.includes(code!));
      expect(quoted, `${text}: ${line}`).toBe(true);
    }
  });
});

describe('First steps', () => {
  it('has its lessons in the order of the terms, and takes half an hour', () => {
    expect(lessons.map((l) => l.id)).toEqual(Object.keys(TERMS));
    expect(lessons.reduce((sum, l) => sum + l.minutes!, 0)).toBe(30);
  });

  it('has no check that reports an incomplete rollout before that lesson', () => {
    const before = lessons.slice(0, Object.keys(TERMS).indexOf('first-rollout'));
    const checks = before.flatMap((l) => l.tasks.flatMap((t) => t.check));
    expect(checks.filter((c) => c.ready?.startsWith('deployment'))).toEqual([]);
  });
});

/** The terms that First steps leaves out, in both languages, under the chapter that teaches them. */
const LATER_TERMS: Readonly<Record<string, RegExp>> = {
  pods: /registry|imagePullPolicy|restartPolicy|레지스트리/,
  controllers: /(Replica|Daemon|Stateful)Set|Job|init container|sidecar|초기화 컨테이너|사이드카/,
  services: /endpoint|DNS|엔드포인트/i,
  updates: /liveness|startupProbe|maxSurge|maxUnavailable|preStop/i,
  config: /Secret|Helm|Kustomiz/i,
  ingress: /Ingress|NodePort|(?<!Bad )Gateway|HTTPRoute/,
  scheduling: /taint|toleration|affinity|nodeSelector|cordon|drain|테인트|톨러레이션|어피니티/i,
  resources: /OOMKilled|quota|LimitRange|autoscal|HPA|쿼터|오토스케일/i,
  storage: /StorageClass|PersistentVolume\b|ReadWrite|volumeClaimTemplates/,
  security: /RBAC|Role|ServiceAccount|NetworkPolic|securityContext|runAs/,
  proxy: /kube-proxy|iptables|ipvs|nftables|conntrack/i,
  'control-plane': /etcd|Raft|Lease|quorum|과반수/,
  nodes: /kubeadm|DisruptionBudget|static Pod|스태틱 Pod/,
  extending: /webhook|finalizer|reconcil|웹훅|파이널라이저/i,
};

describe('the chapters after First steps', () => {
  const ids = course.chapters.map(({ id }) => id);

  it('all have their terms listed', () => {
    expect(Object.keys(LATER_TERMS)).toEqual(ids.slice(1));
  });

  it.each(Object.entries(LATER_TERMS))('have no task that needs %s too early', (id, terms) => {
    const earlier = course.chapters
      .slice(0, ids.indexOf(id))
      .flatMap(({ practice, fix, build, optional }) => [practice, fix, build, optional].flat());
    const texts = BUILT_IN_COURSES.flatMap((folder) => folder.lessons)
      .filter((lesson) => earlier.includes(`lesson/${lesson.id}`))
      .flatMap((lesson) => lesson.tasks)
      // The text after a task may look ahead, because the task is solved by then.
      .flatMap((task) => textsOf({ ...task, after: undefined }));
    expect(texts).not.toEqual([]);
    expect(texts.filter((text) => text && terms.test(JSON.stringify(text)))).toEqual([]);
  });
});
