package dsqlsim.spring;

import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.mock.web.MockServletContext;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.context.support.GenericWebApplicationContext;

/** Creates web contexts without a server, for MockMvc. It is a class of its own because it needs optional libraries. */
final class MockServletContexts {
    private MockServletContexts() {}

    static ConfigurableApplicationContext create() {
        MockServletContext servlet = new MockServletContext();
        GenericWebApplicationContext context = new GenericWebApplicationContext(servlet) {
            @Override
            protected void resetCommonCaches() {} // See ClassCaches.

            @Override
            public <T> Map<Resource, T> getResourceCache(Class<T> type) {
                return ClassCaches.resourceCache(type, super.getResourceCache(type));
            }
        };
        servlet.setAttribute(WebApplicationContext.ROOT_WEB_APPLICATION_CONTEXT_ATTRIBUTE, context);
        return context;
    }
}
