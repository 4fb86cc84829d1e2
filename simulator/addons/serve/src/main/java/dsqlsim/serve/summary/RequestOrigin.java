package dsqlsim.serve.summary;

/**
 * The connection on which a request arrived.
 *
 * @param region the index of its endpoint
 * @param session the number of the connection
 * @param user the user of its startup packet
 * @param application the {@code application_name} of that packet, or an empty string
 */
public record RequestOrigin(int region, int session, String user, String application) {
    /** Returns the client's name. Several clients can share it, and one client can use several. */
    String client() {
        return user + "/" + application;
    }
}
