// A first request with a new personal token. Each line needs only its language's standard library.

/** A token holds no character that single quotes would have to escape. */
export function tokenLines(baseUrl: string, project: string, token: string): Record<'curl' | 'R' | 'Python', string> {
  const url = new URL(`v1/projects/${project}/studies?limit=5`, baseUrl).href.replaceAll("'", '%27');
  return {
    // Through a pipe, because other users of the machine can read a command's arguments.
    curl: `echo 'Authorization: Bearer ${token}' | curl -sS --fail-with-body -H @- '${url}'`,
    R: `cat(readLines(url('${url}', headers = c(Authorization = 'Bearer ${token}')), warn = FALSE, encoding = 'UTF-8'))`,
    Python: `import json, urllib.request as http; print(json.load(http.urlopen(http.Request('${url}', headers={'Authorization': 'Bearer ${token}'}))))`,
  };
}
