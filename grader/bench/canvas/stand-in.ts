/** One course of Canvas on loopback, for tests and benchmarks. Its files are on a second origin, as they are in a storage service. */
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Assignment, GROUP_SET, type Person, Records, TEACHER } from './records.ts';
import { Replies } from './replies.ts';

export const TOKEN = '7~made-up-token';
const COURSE = '/api/v1/courses/123';

interface Asked {
  readonly method: string;
  readonly url: URL;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

type Answer = readonly [status: number, body: object | string, headers?: Record<string, string>];

const NOT_FOUND: Answer = [404, { errors: [{ message: 'The specified resource does not exist.' }] }];
const FORBIDDEN: Answer = [403, { errors: [{ message: 'user not authorized to perform that action' }] }];

export class CanvasStandIn extends Records {
  readonly requests: Asked[] = [];
  /** The sections that the token sees, if it is limited. */
  visibleSections: readonly string[] | undefined;
  /** Lets a test answer in Canvas's place, before or after it has done the request. */
  intercept = (_: Asked, carryOut: () => Promise<Answer>): Promise<Answer> | Answer => carryOut();
  readonly #servers: Server[] = [];
  readonly #pending = new Map<string, Uint8Array>();
  #origin = '';
  #storage = '';

  get address(): string {
    return `${this.#origin}/courses/123`;
  }

  async start(): Promise<this> {
    this.#origin = await this.#listen(async (asked) => this.#ofCanvas(asked));
    this.#storage = await this.#listen((asked) => this.#ofStorage(asked));
    return this;
  }

  stop(): void {
    for (const server of this.#servers) server.close().closeAllConnections();
  }

  async #listen(answer: (asked: Asked) => Promise<Answer>): Promise<string> {
    const server = createServer(async (request, response) => {
      const { method = '', url = '', headers } = request;
      const asked = {
        method,
        headers,
        url: new URL(url, `http://${headers.host}`),
        body: Buffer.concat(await request.toArray()),
      };
      this.requests.push(asked);
      const [status, body, more] = await this.intercept(asked, () => answer(asked));
      if (typeof body === 'string' || body instanceof Uint8Array)
        return response.writeHead(status, more).end(body);
      const text = JSON.stringify(body);
      const hasStringIds = headers.accept?.includes('canvas-string-ids');
      response.writeHead(status, { 'content-type': 'application/json', ...more });
      return response.end(hasStringIds ? text : text.replace(/(?<=id"):"(\d+)"/g, ':$1'));
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  async #ofStorage({ method, url, headers, body }: Asked): Promise<Answer> {
    if (headers.authorization !== undefined) return [400, 'Only one auth mechanism allowed'];
    if (method === 'GET') return [200, this.state.files.get(url.pathname.slice(1))?.bytes ?? ''];
    const type = headers['content-type'] ?? '';
    const form = await new Response(new Uint8Array(body), { headers: { 'content-type': type } }).formData();
    const [id, file] = [String(form.get('key')), form.get('file')];
    if ([...form.keys()].join() !== 'key,policy,file' || !(file instanceof Blob))
      return [403, 'Invalid according to Policy'];
    this.#pending.set(id, new Uint8Array(await file.arrayBuffer()));
    return [303, '', { location: `${this.#origin}/api/v1/files/${id}/create_success` }];
  }

  #ofCanvas(asked: Asked): Answer {
    const { url, headers } = asked;
    if (headers['user-agent'] === undefined) return [403, 'No User-Agent'];
    if (headers.authorization !== `Bearer ${TOKEN}`)
      return [
        401,
        { errors: [{ message: 'Invalid access token.' }] },
        { 'www-authenticate': 'Bearer realm="canvas-lms"' },
      ];
    const [, id = '', step] = /\/files\/(\d+)\/(\w+)$/.exec(url.pathname) ?? [];
    const file = this.state.files.get(id);
    if (step === 'download')
      return file?.bytes
        ? [302, '', { location: `${this.#storage}/${id}?signature=secret-signature` }]
        : [404, '<html></html>'];
    if (file === undefined) return this.#ofCourse(asked);
    file.bytes = this.#pending.get(id);
    return [200, { id, display_name: file.name, size: file.size }];
  }

  #ofCourse(asked: Asked): Answer {
    const { url } = asked;
    const { searchParams: query } = url;
    const replies = new Replies(this, url);
    const people = this.state.people.filter(({ section }) => this.visibleSections?.includes(section) ?? true);
    const named = this.state.assignments.filter(({ id }) => query.getAll('assignment_ids[]').includes(id));
    switch (url.pathname.replace(COURSE, 'C')) {
      case 'C': {
        const enrollment = {
          type: 'teacher',
          limit_privileges_to_course_section: this.visibleSections !== undefined,
        };
        return [200, { id: '123', enrollments: [enrollment] }];
      }
      case 'C/users': {
        const states = query.has('enrollment_state[]')
          ? query.getAll('enrollment_state[]')
          : ['active', 'invited'];
        return pageOf(
          url,
          people.filter(({ state }) => states.includes(state)),
          (one) => replies.user(one),
        );
      }
      case 'C/sections':
        return pageOf(url, [...new Set(this.state.people.map(({ section }) => section))], (name) => ({
          id: this.idOf(`section ${name}`),
          name,
        }));
      case `/api/v1/group_categories/${GROUP_SET}/groups`:
        return pageOf(url, [...new Set(this.state.people.flatMap(({ group }) => group ?? []))], (name) =>
          replies.group(name),
        );
      case 'C/assignments':
        return pageOf(url, this.state.assignments, (one) =>
          replies.assignment(one, query.get('override_assignment_dates') !== 'false'),
        );
      case 'C/effective_due_dates': {
        const datesOf = (one: Assignment): object =>
          Object.fromEntries(
            this.state.people.map((person) => [person.id, { due_at: this.dueAt(one, person) }]),
          );
        return [200, Object.fromEntries(named.map((one) => [one.id, datesOf(one)]))];
      }
      case 'C/students/submissions': {
        if (named.some(({ published }) => !published))
          return [403, { error: 'invalid assignment ids requested' }];
        const testStudent: Person = { id: '9', name: 'Test Student', section: 'A', state: 'active' };
        const all = named.flatMap((one) => [testStudent, ...people].map((person) => [one, person] as const));
        return pageOf(url, all, ([one, person]) => replies.submission(one, person));
      }
      default:
        return this.#ofSubmission(asked, people, replies);
    }
  }

  #ofSubmission({ method, url, body }: Asked, people: readonly Person[], replies: Replies): Answer {
    const [, assignmentId, userId, isForFile] =
      /\/assignments\/(\d+)\/submissions\/(\d+)(\/comments\/files)?$/.exec(url.pathname) ?? [];
    const assignment = this.state.assignments.find(({ id }) => id === assignmentId);
    const person = people.find(({ id }) => id === userId);
    if (assignment === undefined || person === undefined) return NOT_FOUND;
    if (method === 'GET') return [200, replies.submission(assignment, person)];
    if (person.state === 'completed' || !assignment.published) return FORBIDDEN;
    const fields = new URLSearchParams(body.toString());
    if (isForFile) {
      const id = this.nextId();
      this.state.files.set(id, { name: fields.get('name') ?? '', size: Number(fields.get('size')) });
      return [200, { upload_url: `${this.#storage}/`, upload_params: { key: id, policy: 'signed' } }];
    }
    const value = fields.get('submission[excuse]') ? 'EX' : fields.get('submission[posted_grade]');
    if (value !== null)
      this.grade(assignment, person, value, fields.get('submission[late_policy_status]') ?? undefined);
    const [text, files] = [fields.get('comment[text_comment]'), fields.getAll('comment[file_ids][]')];
    if (files.some((id) => !this.state.files.get(id)?.bytes)) return FORBIDDEN;
    const attempt = Number(fields.get('comment[attempt]') ?? 1);
    if (text !== null)
      this.submission(assignment, person).comments.push({ author: TEACHER, text, files, attempt });
    return [200, replies.submission(assignment, person)];
  }
}

function pageOf<T>(url: URL, all: readonly T[], describe: (one: T) => object): Answer {
  const size = Math.min(100, Number(url.searchParams.get('per_page') ?? 10));
  const start = Number(url.searchParams.get('page')?.replace('bookmark:', '') ?? 0);
  const next = new URL(url);
  next.searchParams.set('page', `bookmark:${start + size}`);
  const links = [`<${url}>; rel="current"`, ...(start + size < all.length ? [`<${next}>; rel="next"`] : [])];
  return [200, all.slice(start, start + size).map(describe), { link: links.join(',') }];
}
