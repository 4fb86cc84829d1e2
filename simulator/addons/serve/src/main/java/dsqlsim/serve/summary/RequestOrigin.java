package dsqlsim.serve.summary;

/**
 * The connection on which a request arrived.
 *
 * @param region the index of its endpoint
 * @param session the number of the connection
 * @param client its user and application name. Several clients can share them, and one client can use several.
 */
public record RequestOrigin(int region, int session, String client) {}
