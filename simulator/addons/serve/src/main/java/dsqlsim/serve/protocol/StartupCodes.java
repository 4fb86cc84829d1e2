package dsqlsim.serve.protocol;

/** The codes that open the first packet of a connection. */
public final class StartupCodes {
    public static final int PROTOCOL_3 = 3 << 16;
    public static final int CANCEL = 80877102;
    public static final int TLS = 80877103;
    public static final int GSS_ENCRYPTION = 80877104;

    private StartupCodes() {}
}
