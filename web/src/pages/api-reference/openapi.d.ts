/** The build resolves this to api/openapi-3.0.json. */
declare module '@evidenced/openapi' {
  const description: object;
  export default description;
}
